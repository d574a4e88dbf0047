package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.Credentials;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.RootPassword;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.metadata.PasswordRule;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/// Who may log in, and what each may do.
@Command(name = "user", mixinStandardHelpOptions = true, description = "Users, their roles and passwords.")
final class UserCommand implements Runnable {
    /// A role in options.
    static final class RoleWords {
        @Option(
                names = "--read",
                split = ",",
                paramLabel = "STATION",
                description = "May read these; * is any run of characters.")
        private List<String> read = new ArrayList<>();

        @Option(names = "--write", split = ",", paramLabel = "STATION", description = "May write to and change these.")
        private List<String> write = new ArrayList<>();

        @Option(names = "--deny-read", split = ",", paramLabel = "STATION", description = "Wins over --read.")
        private List<String> denyRead = new ArrayList<>();

        @Option(names = "--deny-write", split = ",", paramLabel = "STATION", description = "Wins over --write.")
        private List<String> denyWrite = new ArrayList<>();

        @Option(names = "--nothing", description = "A role that allows nothing.")
        private boolean nothing;

        Optional<Role> role() {
            Role role = new Role(read, write, denyRead, denyWrite);
            if (nothing && !role.equals(Role.NOTHING)) {
                throw ClusterException.wrongUsage("--nothing goes with no station");
            }
            return nothing || !role.equals(Role.NOTHING) ? Optional.of(role) : Optional.empty();
        }
    }

    /// `--password` is that of who asks.
    static final class NewPassword {
        @Option(
                names = "--new-password",
                paramLabel = "P",
                description = "8 to 256 bytes; - reads a line from the input. Left out, one is made and shown once.")
        private @Nullable String word;

        Optional<String> read() throws IOException {
            if (!"-".equals(word)) {
                return Optional.ofNullable(word);
            }
            String line = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
            return Optional.of(line == null ? "" : line);
        }
    }

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "a word is missing (expected: ls, info, add, role, passwd, rm or token)");
    }

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "Lists the users, and what each may do.")
    int list(@Mixin Remote remote) {
        try (ApiClient api = remote.connect()) {
            UsersView view = api.get("users", UsersView.class);
            String form = "%-24s %-12s %9s  %s";
            List<String> lines = new ArrayList<>(List.of(form.formatted("NAME", "KIND", "CONNECTED", "MAY")));
            view.users()
                    .forEach(user -> lines.add(
                            form.formatted(user.name(), user.kind().word(), user.connected(), may(user.role()))));
            view.missing().forEach(node -> lines.add("Node " + node + " does not say who is connected to it."));
            return say(remote, view, String.join(System.lineSeparator(), lines));
        }
    }

    @Command(name = "info", mixinStandardHelpOptions = true, description = "A user with his connections.")
    int info(@Mixin Remote remote, @Parameters(paramLabel = "NAME") String name) {
        try (ApiClient api = remote.connect()) {
            UsersView.Row user = api.get(path(name), UsersView.Row.class);
            return say(
                    remote,
                    user,
                    user.name() + " (" + user.kind().word() + ") may " + may(user.role()) + ", and has "
                            + connections(user));
        }
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Makes a user. Without a role he may do everything.")
    int add(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--kind",
                            paramLabel = "application|management",
                            description = "A program that sends and receives (the default), or a person.")
                    @Nullable
                    UserKind kind,
            @Option(names = "--description", paramLabel = "TEXT", description = "What he is for.") @Nullable
                    String description,
            @Mixin NewPassword password,
            @Mixin RoleWords words)
            throws IOException {
        UserRequest request = new UserRequest(
                name, kind, password.read().orElse(null), words.role().orElse(null), description);
        try (ApiClient api = remote.connect()) {
            UserRequest.Done done = done(api.call("POST", "users", request));
            return say(remote, done, done.name() + " can log in, and may " + may(request.role()) + "." + once(done));
        }
    }

    @Command(
            name = "role",
            mixinStandardHelpOptions = true,
            description = "Says what a user may do, in place of what he might before.")
    int role(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Mixin RoleWords words,
            @Option(names = "--everything", description = "Takes his role away.") boolean everything) {
        Role role = words.role().orElse(null);
        if (everything == (role != null)) {
            throw ClusterException.wrongUsage("say what " + name
                    + " may do (expected: --read and --write with stations, --nothing or --everything)");
        }
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call(everything ? "DELETE" : "POST", path(name) + "/role", role);
            return say(remote, reply, name + " may " + may(role) + ".");
        }
    }

    @Command(
            name = "passwd",
            mixinStandardHelpOptions = true,
            description = "Gives a user another password, which ends his connections. Who owns the data directory sets"
                    + " root's without the old one, also while nothing runs.")
    int password(@Mixin Remote remote, @Parameters(paramLabel = "NAME") String name, @Mixin NewPassword wish)
            throws IOException {
        Optional<String> given = wish.read();
        String password = given.orElseGet(PasswordRule::make);
        UserRequest.Done done = new UserRequest.Done(name, given.isPresent() ? null : password);
        Optional<DataDirectory> owned = remote.owned().filter(_ -> name.equalsIgnoreCase("root"));
        if (owned.isPresent() && !RootPassword.reset(owned.get(), password)) {
            return say(remote, done, "root has another password from the next start on." + once(done));
        }
        // After a reset too: the gateway writes the audit log, and waits for the brokers.
        try (ApiClient api = remote.connect()) {
            api.call("POST", path(name) + "/password", new UserRequest.Password(password));
        }
        return say(remote, done, name + " has another password." + once(done));
    }

    @Command(name = "rm", mixinStandardHelpOptions = true, description = "Removes a user, and ends his connections.")
    int remove(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--yes", description = "Do it.") boolean yes) {
        try (ApiClient api = remote.connect()) {
            if (!yes) {
                throw ClusterException.wrongUsage("add --yes to remove " + name + ", who has "
                        + connections(api.get(path(name), UsersView.Row.class)));
            }
            UsersView.Row user =
                    CommandLineMain.JSON.treeToValue(api.call("DELETE", path(name), null), UsersView.Row.class);
            return say(remote, user, user.name() + " is removed, and had " + connections(user));
        }
    }

    @Command(
            name = "token",
            mixinStandardHelpOptions = true,
            description =
                    "Prints the connection token, for who owns the data directory. Who has it connects as any user.")
    int token(@Mixin Common common) {
        String token = Credentials.read(common.data())
                .map(Credentials::connectionToken)
                .orElse("");
        if (token.isEmpty()) {
            throw ClusterException.failed(
                    "SM-NO-TOKEN",
                    "there is no connection token in " + common.data() + "; `stationmaster up --token T` sets one");
        }
        System.out.println(
                common.json() ? CommandLineMain.JSON.createObjectNode().put("token", token) : token);
        return 0;
    }

    private static String path(String name) {
        return "users/" + ApiClient.encoded(name);
    }

    private static UserRequest.Done done(JsonNode reply) {
        return CommandLineMain.JSON.treeToValue(reply, UserRequest.Done.class);
    }

    private static int say(Remote remote, Object answer, String text) {
        System.out.println(remote.json() ? CommandLineMain.JSON.writeValueAsString(answer) : text);
        return 0;
    }

    private static String once(UserRequest.Done done) {
        return done.password() == null ? "" : "%nThe password, shown this once: %s".formatted(done.password());
    }

    private static String may(@Nullable Role role) {
        return role == null
                ? "do everything"
                : "read " + some(role.allowRead(), role.denyRead()) + " and write "
                        + some(role.allowWrite(), role.denyWrite());
    }

    private static String some(List<String> allowed, List<String> denied) {
        return allowed.isEmpty()
                ? "nothing"
                : String.join(",", allowed) + (denied.isEmpty() ? "" : " (not " + String.join(",", denied) + ")");
    }

    private static String connections(UsersView.Row user) {
        return user.connected()
                + (user.connected() == 1 ? " connection" : " connections")
                + user.connections().stream().map(UserCommand::line).collect(Collectors.joining());
    }

    /// A client says of itself what it likes, and must not steer the terminal by it.
    private static String line(UsersView.Connection open) {
        return "%n  %-22s node %d  since %s  %s"
                .formatted(
                        open.address(),
                        open.node(),
                        Instant.ofEpochMilli(open.sinceMillis()),
                        open.client().replaceAll("\\p{Cc}", " "));
    }
}
