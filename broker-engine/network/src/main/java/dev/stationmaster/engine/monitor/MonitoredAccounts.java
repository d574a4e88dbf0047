package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.auth.SubjectSpace;
import dev.stationmaster.engine.auth.SubjectSpaces;
import java.util.List;

/// The accounts of a node as the pages name them. Immutable.
///
/// @param systemAccount `""` for none
public record MonitoredAccounts(SubjectSpaces spaces, String systemAccount) {
    private static final String MEMPHIS_ACCOUNT = "$memphis";

    /// A subscription as its account sees it.
    record AccountSubject(String account, String subject) {}

    /// Sorted.
    List<String> names() {
        return spaces.all().stream().map(SubjectSpace::account).sorted().toList();
    }

    /// The account that a filter names. `$memphis` is an alias of the global account.
    String resolve(String name) {
        return name.equals(MEMPHIS_ACCOUNT) && spaces.ofAccount(name).isEmpty() ? SubjectSpace.ALONE.account() : name;
    }

    boolean hasJetStream(String account) {
        return spaces.homes().stream().anyMatch(home -> home.space().account().equals(account));
    }

    /// Translates patterns of the router, sorted. Those that belong to no account are internal and are dropped.
    List<AccountSubject> subjects(List<String> routed) {
        List<SubjectSpace> all = spaces.all();
        return routed.stream()
                .sorted()
                .flatMap(pattern -> all.stream()
                        .filter(space ->
                                space.isAlone() ? !SubjectSpace.isApart(pattern) : pattern.startsWith(space.prefix()))
                        .map(space -> new AccountSubject(space.account(), space.own(pattern))))
                .toList();
    }
}
