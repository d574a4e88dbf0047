package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.Credentials;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.RootPassword;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.api.UserEndpoints;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserImpact;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.PasswordRule;
import dev.stationmaster.metadata.TopicPattern;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// Who may log in, and what each may do.
@Command(name = "user", mixinStandardHelpOptions = true, description = "Manage users, roles and passwords.")
final class UserCommand extends CommandGroup {
    /// A role in options.
    static final class RoleWords {
        @Option(
                names = "--read",
                split = ",",
                paramLabel = "PATTERN",
                description =
                        "Allow reading these stations or topics. Comma-separated; * matches any characters of a name."
                                + " A topic is an MQTT filter such as devices/%%u/#, with %%u for the user name and %%c for the client ID.")
        private List<String> read = new ArrayList<>();

        @Option(
                names = "--write",
                split = ",",
                paramLabel = "PATTERN",
                description = "Allow writing to and changing these stations, or writing these topics.")
        private List<String> write = new ArrayList<>();

        @Option(
                names = "--publish",
                split = ",",
                paramLabel = "PATTERN",
                description = "Allow publishing to these stations or exchanges, but not creating, changing or deleting"
                        + " them. The role lists them as publish:PATTERN.")
        private List<String> publish = new ArrayList<>();

        @Option(
                names = "--deny-read",
                split = ",",
                paramLabel = "PATTERN",
                description = "Deny reading these stations or topics. Overrides --read.")
        private List<String> denyRead = new ArrayList<>();

        @Option(
                names = "--deny-write",
                split = ",",
                paramLabel = "PATTERN",
                description = "Deny writing to these stations or topics. Overrides --write.")
        private List<String> denyWrite = new ArrayList<>();

        @Option(names = "--nothing", description = "Deny access to all stations.")
        private boolean nothing;

        Optional<Role> role() {
            Stream<String> publishOnly = publish.stream()
                    .map(pattern -> TopicPattern.isTopic(pattern) ? pattern : NamePatterns.PUBLISH_ONLY + pattern);
            Role role =
                    new Role(read, Stream.concat(write.stream(), publishOnly).toList(), denyRead, denyWrite);
            if (nothing && !role.equals(Role.NOTHING)) {
                throw ClusterException.wrongUsage(
                        "--nothing cannot be combined with --read, --write, --publish, --deny-read or --deny-write");
            }
            return nothing || !role.equals(Role.NOTHING) ? Optional.of(role) : Optional.empty();
        }
    }

    /// `--password` is that of who asks.
    static final class NewPassword {

        @Option(
                names = "--new-password",
                paramLabel = "PASSWORD",
                parameterConsumer = VerbatimValue.class,
                description = "Password of 8 to 256 bytes, or - to read it from standard input (default: generated and "
                        + "shown once).")
        private @Nullable String word;

        @Option(
                names = "--allow-short-password",
                description = "Accept a password of fewer than 8 bytes, for an application that already has one.")
        private boolean allowsShort;

        Optional<String> read() {
            return Optional.ofNullable(word);
        }
    }

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "List users and their permissions.")
    int list(@Mixin Remote remote) {
        try (ApiClient api = remote.connect()) {
            UsersView view = api.send(UserEndpoints.LIST.call());
            String form = "%-24s %-12s %11s  %s";
            List<String> lines = new ArrayList<>(List.of(form.formatted("NAME", "KIND", "CONNECTIONS", "PERMISSIONS")));
            view.users()
                    .forEach(user -> lines.add(
                            form.formatted(user.name(), user.kind().word(), user.connected(), may(user.role()))));
            view.missing()
                    .forEach(node -> lines.add("Node " + node + " did not respond; its connections are not counted."));
            return say(remote, view, lines);
        }
    }

    @Command(name = "info", mixinStandardHelpOptions = true, description = "Show a user's permissions and connections.")
    int info(@Mixin Remote remote, @Parameters(paramLabel = "NAME", description = "User name.") String name) {
        try (ApiClient api = remote.connect()) {
            UsersView.Row user = api.send(UserEndpoints.GET.call(name));
            return say(
                    remote,
                    user,
                    withConnections(
                            "User " + user.name() + " (" + user.kind().word() + "): " + may(user.role()) + "; "
                                    + connections(user),
                            user));
        }
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Create a user. Without permission options, the user has full access.")
    int add(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "User name.") String name,
            @Option(
                            names = "--kind",
                            paramLabel = "application|management",
                            description =
                                    "User type: application (for producers and consumers) or management (for people) (default: "
                                            + "application).")
                    @Nullable
                    UserKind kind,
            @Option(names = "--description", paramLabel = "TEXT", description = "Description of the user.") @Nullable
                    String description,
            @Mixin NewPassword password,
            @Mixin RoleWords words) {
        UserRequest request = UserRequest.builder(name)
                .kind(kind)
                .password(password.read().orElse(null))
                .allowShortPassword(password.allowsShort)
                .role(words.role().orElse(null))
                .description(description)
                .build();
        try (ApiClient api = remote.connect()) {
            UserRequest.Done done = api.send(UserEndpoints.CREATE.call().body(request));
            return say(
                    remote,
                    done,
                    withPassword("Created user " + done.name() + " (" + may(request.role()) + ").", done));
        }
    }

    @Command(name = "role", mixinStandardHelpOptions = true, description = "Replace a user's permissions.")
    int role(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "User name.") String name,
            @Mixin RoleWords words,
            @Option(names = "--everything", description = "Remove the role, which gives the user full access.")
                    boolean everything,
            @Option(
                            names = "--dry-run",
                            description = "List the routes and sessions that would stop, and change nothing.")
                    boolean dryRun,
            @Option(names = "--yes", description = "On a terminal, do not ask before removing a permission.")
                    boolean yes) {
        Role role = words.role().orElse(null);
        if (everything == (role != null)) {
            throw ClusterException.wrongUsage("Specify the permissions of " + name
                    + " with either --read and --write, --nothing or --everything");
        }
        try (ApiClient api = remote.connect()) {
            if (dryRun) {
                api.execute(UserEndpoints.GET.call(name));
                UserImpact impact = role == null ? UserImpact.NONE : api.previewUserChange(name, Optional.of(role));
                return say(
                        remote,
                        impact,
                        impact.equals(UserImpact.NONE) ? List.of("No route or session would stop.") : impact.lines());
            }
            UserImpact impact = role == null ? UserImpact.NONE : impactOf(api, name, Optional.of(role));
            List<String> lost = role == null
                    ? List.of()
                    : LostPermissions.of(api.send(UserEndpoints.GET.call(name)).role(), role);
            String loss =
                    "The role replaces all permissions, so user " + name + " loses: " + String.join("; ", lost) + ".";
            if (!lost.isEmpty() && !yes && remote.confirmation().canAsk()) {
                remote.confirmation().require(String.join(" ", followedBy(List.of(loss), impact)));
            } else if (!lost.isEmpty() && !yes) {
                Output.stderr().printNotice(loss);
            }
            JsonNode reply = api.json(
                    role == null
                            ? UserEndpoints.DELETE_ROLE.call(name)
                            : UserEndpoints.SET_ROLE.call(name).body(role));
            return say(remote, reply, followedBy(List.of("Updated user " + name + " (" + may(role) + ")."), impact));
        }
    }

    @Command(
            name = "passwd",
            mixinStandardHelpOptions = true,
            description = "Change a user's password and close the user's connections. The owner of the data "
                    + "directory can reset the root password without the old one, even while the cluster is "
                    + "stopped.")
    int password(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "User name.") String name,
            @Mixin NewPassword wish) {
        if (wish.allowsShort && name.equalsIgnoreCase("root")) {
            throw ClusterException.wrongUsage("--allow-short-password cannot be used for root");
        }
        Optional<String> given = wish.read();
        String password = given.orElseGet(PasswordRule::make);
        UserRequest.Done done = new UserRequest.Done(name, given.isPresent() ? null : password);
        Optional<DataDirectory> owned = remote.owned().filter(_ -> name.equalsIgnoreCase("root"));
        if (owned.isPresent() && !RootPassword.reset(owned.get(), password)) {
            return say(
                    remote,
                    done,
                    withPassword("Changed the password of root. It takes effect at the next start.", done));
        }
        // After a reset too: the gateway writes the audit log, and waits for the brokers.
        try (ApiClient api = remote.connect()) {
            api.execute(UserEndpoints.SET_PASSWORD
                    .call(name)
                    .body(UserRequest.Password.builder()
                            .password(password)
                            .allowShortPassword(wish.allowsShort)
                            .build()));
        }
        return say(remote, done, withPassword("Changed the password of " + name + ".", done));
    }

    @Command(
            name = "rm",
            mixinStandardHelpOptions = true,
            description = "Delete a user and close the user's connections.")
    int remove(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "User name.") String name,
            @Option(names = "--yes", description = "Confirm the deletion.") boolean yes) {
        try (ApiClient api = remote.connect()) {
            UserImpact impact = impactOf(api, name, Optional.empty());
            if (!yes) {
                remote.confirmation()
                        .require(
                                "User " + name + " has " + connections(api.send(UserEndpoints.GET.call(name))) + "."
                                        + impact.lines().stream()
                                                .map(line -> " " + line)
                                                .collect(Collectors.joining()),
                                "Add --yes to delete the user",
                                "Delete the user?");
            }
            UsersView.Row user = api.send(UserEndpoints.DELETE.call(name));
            return say(
                    remote,
                    user,
                    followedBy(
                            withConnections(
                                    "Deleted user " + user.name() + " and closed " + connections(user) + ".", user),
                            impact));
        }
    }

    @Command(
            name = "token",
            mixinStandardHelpOptions = true,
            description = "Print the connection token, which authenticates as any user. Requires access to the data"
                    + " directory.")
    int token(@Mixin Common common) {
        String token = Credentials.read(common.data())
                .map(Credentials::connectionToken)
                .orElse("");
        if (token.isEmpty()) {
            throw ClusterException.failed(
                    "SM-NO-TOKEN",
                    "No connection token is set in " + common.data()
                            + ". Set one with 'stationmaster up --token TOKEN'");
        }
        common.report(CommandLineMain.JSON.createObjectNode().put("token", token), token);
        return 0;
    }

    private static int say(Remote remote, Object answer, List<String> text) {
        remote.report(answer, text);
        return 0;
    }

    /// A failed preview does not prevent the change, which reports its own errors. Earlier gateways have no preview.
    private static UserImpact impactOf(ApiClient api, String name, Optional<Role> role) {
        try {
            return api.previewUserChange(name, role);
        } catch (LinkException _) {
            return UserImpact.UNKNOWN;
        }
    }

    private static List<String> followedBy(List<String> lines, UserImpact impact) {
        return Stream.concat(lines.stream(), impact.lines().stream()).toList();
    }

    private static List<String> withPassword(String summary, UserRequest.Done done) {
        return done.password() == null
                ? List.of(summary)
                : List.of(summary, "Password (shown only once): " + done.password());
    }

    private static String may(@Nullable Role role) {
        return role == null
                ? "full access"
                : "read: " + some(role.allowRead(), role.denyRead()) + "; write: "
                        + some(role.allowWrite(), role.denyWrite());
    }

    private static String some(List<String> allowed, List<String> denied) {
        return allowed.isEmpty()
                ? "none"
                : String.join(",", allowed) + (denied.isEmpty() ? "" : " except " + String.join(",", denied));
    }

    private static String connections(UsersView.Row user) {
        return TypedValues.formatCount(user.connected(), "connection");
    }

    private static List<String> withConnections(String summary, UsersView.Row user) {
        return Stream.concat(Stream.of(summary), user.connections().stream().map(UserCommand::line))
                .toList();
    }

    private static String line(UsersView.Connection open) {
        return "  %-22s node %d  since %s  %s"
                .formatted(open.address(), open.node(), Instant.ofEpochMilli(open.sinceMillis()), open.client());
    }
}
