package dev.stationmaster.engine.config;

import dev.stationmaster.engine.NodeConfig.Rights;
import dev.stationmaster.engine.NodeConfig.StaticUser;
import dev.stationmaster.engine.auth.Account;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// `accounts: {NAME: {jetstream, users, exports, imports, default_permissions}}`, with exports `{service|stream,
/// accounts}` and imports `{service|stream: {account, subject}, to|prefix}`.
final class AccountSection {
    /// An import that is checked once all exports are known.
    private record PendingImport(Setting setting, String importer, Account.Import wanted) {}

    private final UserSection users;
    private final Map<String, Account> accounts = new LinkedHashMap<>();
    private final List<PendingImport> pendingImports = new ArrayList<>();

    private AccountSection(UserSection users) {
        this.users = users;
    }

    /// @param users receives the users of the accounts
    static List<Account> read(Setting setting, UserSection users) {
        AccountSection reader = new AccountSection(users);
        setting.strictSection().named().forEach(reader::addAccount);
        reader.pendingImports.forEach(reader::checkExported);
        return List.copyOf(reader.accounts.values());
    }

    private void addAccount(String name, Setting setting) {
        Section section = setting.strictSection();
        section.reject("mappings", "maps", "limits", "nkey");
        section.ignore("msg_trace", "trace_dest");
        Rights defaults = PermissionSection.read(section.get("default_permissions"), Rights.ALL);
        List<StaticUser> members = users.readList(section.get("users"), defaults);
        AccountJetStream jetStream = AccountJetStream.read(section.get("jetstream"));
        accounts.put(
                name,
                new Account(
                        name,
                        jetStream.enabled(),
                        jetStream.limits(),
                        members.stream().map(UserSection::identity).toList(),
                        section.get("exports").list().stream()
                                .map(AccountSection::readExport)
                                .toList(),
                        section.get("imports").list().stream()
                                .map(element -> readImport(name, element))
                                .toList()));
    }

    private static Account.Export readExport(Setting setting) {
        Section section = setting.strictSection();
        section.reject("latency", "account_token_position");
        section.ignore(
                "response_type",
                "response",
                "response_threshold",
                "threshold",
                "response_max_time",
                "response_time",
                "allow_trace");
        boolean stream = isStream(setting, section);
        return new Account.Export(
                stream,
                subject(section.get(stream ? "stream" : "service")),
                section.get("accounts").oneOrMore().stream().map(Setting::text).toList());
    }

    private Account.Import readImport(String importer, Setting setting) {
        Section section = setting.strictSection();
        section.reject("share");
        section.ignore("allow_trace");
        boolean stream = isStream(setting, section);
        Section source = section.get(stream ? "stream" : "service").strictSection();
        String subject = subject(source.get("subject"));
        String prefix = section.get("prefix").text();
        Setting to = section.get("to");
        String local = to.text().isEmpty() ? (prefix.isEmpty() ? "" : prefix + ".") + subject : subject(to);
        Account.Import wanted = new Account.Import(stream, source.get("account").text(), subject, local);
        pendingImports.add(new PendingImport(setting, importer, wanted));
        return wanted;
    }

    private static boolean isStream(Setting setting, Section section) {
        boolean stream = section.get("stream").isPresent();
        if (stream == section.get("service").isPresent()) {
            setting.error("requires either 'stream' or 'service'");
        }
        return stream;
    }

    private static String subject(Setting setting) {
        if (!SubjectPattern.isValidPattern(setting.text())) {
            setting.mustBe("a valid subject");
        }
        return setting.text();
    }

    private void checkExported(PendingImport pending) {
        Account.Import wanted = pending.wanted();
        Account exporter = accounts.get(wanted.account());
        if (exporter == null) {
            pending.setting().error("refers to account '" + wanted.account() + "', which is not defined");
        } else if (SubjectPattern.isValidPattern(wanted.subject()) && !exporter.exportsTo(pending.importer(), wanted)) {
            pending.setting()
                    .error("imports '%s', which account '%s' does not export to account '%s'"
                            .formatted(wanted.subject(), wanted.account(), pending.importer()));
        }
    }
}
