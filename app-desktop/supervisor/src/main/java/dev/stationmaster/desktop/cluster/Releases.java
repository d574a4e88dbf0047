package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.metadata.Release;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// The release that each process of a cluster is started as: the supervisor's own, whatever is installed meanwhile,
/// until a [RollingRestart] moves it on. Thread-safe.
final class Releases implements AutoCloseable {
    private static final Pattern VERSION_NUMBER = Pattern.compile("\\d{1,9}");

    private final Installation installation;
    private final OwnedDirectory refuge;
    private final Release own;
    private final Map<String, HeldRelease> byProcess = new HashMap<>();
    private final List<HeldRelease> held = new ArrayList<>();
    private int holds;

    /// @param refuge for copies of what is no longer installed; those of a dead supervisor are deleted
    Releases(Installation installation, OwnedDirectory refuge, List<Integer> nodes) {
        this.installation = installation;
        this.refuge = refuge;
        HeldRelease.delete(refuge);
        holdInstalled();
        own = held.getLast().release();
        nodes.forEach(node -> moveOn(Supervised.nodeName(node)));
        moveOn(Supervised.GATEWAY);
    }

    /// Makes what is installed now the release that processes are moved on to.
    ///
    /// @return its class path
    synchronized List<Path> holdInstalled() {
        held.add(installation.hold(refuge.resolve(String.valueOf(++holds))));
        dropUnused();
        return held.getLast().classPath();
    }

    /// For a process that does not run.
    synchronized void moveOn(String process) {
        byProcess.put(process, held.getLast());
        dropUnused();
    }

    /// Forgets removed nodes. Added ones run the cluster's release, which is that of the gateway.
    synchronized void setNodes(List<Integer> nodes) {
        List<String> names = nodes.stream().map(Supervised::nodeName).toList();
        byProcess.keySet().removeIf(process -> !process.equals(Supervised.GATEWAY) && !names.contains(process));
        names.forEach(name -> byProcess.putIfAbsent(name, heldFor(Supervised.GATEWAY)));
    }

    synchronized List<Path> classPath(String process) {
        return heldFor(process).classPath();
    }

    synchronized Release of(String process) {
        return heldFor(process).release();
    }

    /// Whether the process is started as a version before the supervisor's, as after a downgrade.
    synchronized boolean isEarlier(String process) {
        return Arrays.compare(numbers(of(process)), numbers(own)) < 0;
    }

    private static int[] numbers(Release release) {
        return VERSION_NUMBER
                .matcher(release.version())
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
    }

    /// The gateway is the last to be moved on, so its release is the cluster's.
    synchronized SupervisorStatus.Releases status() {
        Optional<Release> waiting = installation
                .release()
                .filter(installed ->
                        !byProcess.values().stream().map(HeldRelease::release).allMatch(installed::equals));
        return new SupervisorStatus.Releases(
                of(Supervised.GATEWAY).toString(),
                waiting.map(Release::toString).orElse(""),
                own.toString());
    }

    @Override
    public synchronized void close() {
        held.forEach(HeldRelease::close);
    }

    private HeldRelease heldFor(String process) {
        // A status report may still name a node that has just been removed.
        return Objects.requireNonNull(byProcess.getOrDefault(process, byProcess.get(Supervised.GATEWAY)), process);
    }

    private void dropUnused() {
        for (HeldRelease former : List.copyOf(held.subList(0, held.size() - 1))) {
            if (!byProcess.containsValue(former)) {
                former.close();
                held.remove(former);
            }
        }
    }
}
