package dev.stationmaster.engine.config;

import dev.stationmaster.engine.leaf.LeafSettings;
import dev.stationmaster.engine.leaf.LeafSettings.Address;
import dev.stationmaster.engine.leaf.LeafSettings.Listen;
import dev.stationmaster.engine.leaf.LeafSettings.Remote;
import dev.stationmaster.engine.leaf.LeafSettings.User;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `leafnodes: {host, port | listen, authorization, remotes, reconnect}`.
final class LeafSection {
    private static final Set<String> SCHEMES = Set.of("leaf", "nats-leaf", "nats", "nats-route");

    private final AuthorizationSection clients;

    private LeafSection(AuthorizationSection clients) {
        this.clients = clients;
    }

    /// @param clients applies to leaf nodes too, unless they have users of their own
    static LeafSettings read(Section root, AuthorizationSection clients) {
        LeafSection reader = new LeafSection(clients);
        Section section = root.get("leafnodes", "leaf").section();
        section.reject("tls", "min_version", "minimum_version", "isolate_leafnode_interest", "isolate");
        section.ignore(
                "advertise",
                "leafnode_advertise",
                "no_advertise",
                "compression",
                "dial_timeout",
                "write_deadline",
                "write_timeout",
                "ping_interval",
                "ping_max");
        ListenAddress address = ListenAddress.read(section);
        List<User> users = reader.users(section.get("authorization").strictSection());
        return new LeafSettings(
                address.port().isPresent()
                        ? Optional.of(new Listen(
                                address.host().orElse("0.0.0.0"), address.port().getAsInt(), users))
                        : Optional.empty(),
                section.get("remotes").list().stream().map(reader::remote).toList(),
                section.get("reconnect", "reconnect_delay", "reconnect_interval")
                        .duration()
                        .orElse(Duration.ofSeconds(1)));
    }

    private List<User> users(Section section) {
        section.reject("nkey", "proxy_required");
        section.ignore("timeout");
        Setting account = section.get("account");
        Setting list = section.get("users");
        List<User> users = new ArrayList<>();
        if (section.get("user", "username").isPresent()
                || section.get("password", "pass").isPresent()) {
            users.add(user(section, ""));
        }
        for (Setting element : list.list()) {
            Section entry = element.strictSection();
            entry.reject("proxy_required");
            users.add(user(entry, account(account)));
        }
        if (users.isEmpty() && list.isPresent()) {
            list.error("is empty; add a user or remove this setting");
        } else if (users.isEmpty() && account.isPresent()) {
            if (clients.hasCredentials()) {
                account.error("requires 'user' and 'password'; otherwise any leaf node could join without logging in");
            }
            users.add(new User("", "", account(account)));
        }
        return users;
    }

    private User user(Section section, String defaultAccount) {
        Setting name = section.get("user", "username");
        Setting password = section.get("password", "pass");
        Setting account = section.get("account");
        if (name.text().isEmpty()) {
            name.error("is required");
        } else if (password.text().isEmpty()) {
            password.warn("is not set, so any leaf node can log in as '" + name.text() + "'");
        }
        return new User(
                name.text(), UserSection.secret(password), account.isPresent() ? account(account) : defaultAccount);
    }

    private String account(Setting setting) {
        String name = setting.text();
        if (!name.isEmpty()
                && !name.equals("$G")
                && clients.accounts().stream()
                        .noneMatch(account -> account.name().equals(name))) {
            setting.mustBe("the name of an account in 'accounts'");
        }
        return name;
    }

    private Remote remote(Setting setting) {
        Section section = setting.strictSection();
        section.reject(
                "credentials",
                "creds",
                "nkey",
                "seed",
                "tls",
                "hub",
                "proxy",
                "disabled",
                "isolate_leafnode_interest",
                "isolate",
                "request_isolation");
        section.ignore(
                "no_randomize",
                "dont_randomize",
                "compression",
                "ws_compress",
                "ws_compression",
                "websocket_compress",
                "websocket_compression",
                "ws_no_masking",
                "websocket_no_masking",
                "jetstream_cluster_migrate",
                "js_cluster_migrate",
                "first_info_timeout",
                "dial_timeout",
                "ignore_discovered_servers");
        Setting urls = section.get("url", "urls");
        if (urls.oneOrMore().isEmpty()) {
            urls.error("is required");
        }
        List<Address> addresses = new ArrayList<>();
        for (Setting url : urls.oneOrMore()) {
            address(url.text())
                    .ifPresentOrElse(
                            addresses::add,
                            () -> url.error("must be a URL such as \"nats-leaf://user:password@host:7422\""
                                    + " (TLS and WebSocket are not supported), but is \""
                                    + ClusterSection.withoutCredentials(url.text()) + "\""));
        }
        return new Remote(
                addresses,
                account(section.get("account", "local")),
                PermissionSection.subjects(section.get("deny_imports", "deny_import")),
                PermissionSection.subjects(section.get("deny_exports", "deny_export")));
    }

    private static Optional<Address> address(String url) {
        try {
            URI uri = URI.create(url.contains("://") ? url : "leaf://" + url);
            if (uri.getHost() == null || !SCHEMES.contains(uri.getScheme())) {
                return Optional.empty();
            }
            String login = uri.getUserInfo() == null ? "" : uri.getUserInfo();
            int colon = login.indexOf(':');
            return Optional.of(new Address(
                    uri.getHost(),
                    uri.getPort() < 0 ? LeafSettings.PORT : uri.getPort(),
                    colon < 0 ? login : login.substring(0, colon),
                    colon < 0 ? "" : login.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
