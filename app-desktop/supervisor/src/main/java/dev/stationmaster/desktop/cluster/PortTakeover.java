package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.StandardPorts;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which node accepts on the standard ports: node 1 once it is ready and has caught up, otherwise another one.
/// A holder closes the ports before the next is asked to open them, and keeps them for as long as it does not respond.
/// Nothing is polled while all ports are open. Confined to the supervisor's loop.
///
/// A node answers each `open-ports` and `close-ports` with `ports-open` and the ports that it then holds. It reports
/// `ports-withdrawn` when it stops accepting clients.
///
/// The holder closes first because Windows cannot share a port, so connecting fails briefly.
final class PortTakeover {

    private static final Logger LOG = LoggerFactory.getLogger(PortTakeover.class);

    /// After this time, a node that has not confirmed any port is passed over.
    static final Duration OPEN_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration RETRY_MIN = Duration.ofMillis(50);
    private static final Duration RETRY_MAX = Duration.ofSeconds(5);

    /// The process of a node.
    interface NodeProcess {
        boolean isAlive();

        void sendCommand(String line);
    }

    /// Runs tasks for it.
    interface Scheduler {
        /// Runs the task on the loop.
        void schedule(Duration delay, Runnable task);

        /// Runs a task that blocks on another thread.
        void offload(Runnable task);
    }

    private static final class Member {
        private final int node;
        private final NodeProcess process;
        private boolean handsOver;
        private boolean isLeaving;
        private boolean isCatchingUp;
        private int unanswered;
        private Set<Integer> open = Set.of();

        Member(int node, NodeProcess process) {
            this.node = node;
            this.process = process;
        }
    }

    private enum Phase {
        CHECKING,
        OPENING,
        HOLDING,
        CLOSING
    }

    private final Map<String, Integer> ports;
    private final IntPredicate isFree;
    private final Scheduler scheduler;
    private final BooleanSupplier isStopping;
    private final Map<Integer, Member> members = new TreeMap<>();

    private @Nullable Member holder;
    private Phase phase = Phase.HOLDING;

    /// Counts the changes of phase, so that a late timer or check is ignored.
    private long epoch;

    /// Whether no node has held the ports for a while, so that another program may have taken them.
    private boolean isVacant = true;

    private boolean defersFirstNode;
    private boolean hasStartedFirstNode;
    private boolean hasStartedOtherNode;
    private Duration retryDelay = RETRY_MIN;
    private CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

    /// @param ports the standard ports by name
    /// @param isFree blocks
    PortTakeover(Map<String, Integer> ports, IntPredicate isFree, Scheduler scheduler, BooleanSupplier isStopping) {
        this.ports = ports;
        this.isFree = isFree;
        this.scheduler = scheduler;
        this.isStopping = isStopping;
    }

    /// Decides whether the next process of node 1 leaves its ports to other nodes until it is ready. A restarted one
    /// does so even if no node holds them, because another may be ready long before it.
    ///
    /// @param canDefer false for an earlier release, which always binds them
    boolean prepareFirstNode(boolean canDefer) {
        reconcile();
        defersFirstNode = canDefer && (holder != null || (hasStartedFirstNode && hasStartedOtherNode));
        return defersFirstNode;
    }

    void onStarted(int node, NodeProcess process) {
        Member member = new Member(node, process);
        members.put(node, member);
        hasStartedFirstNode |= node == 1;
        hasStartedOtherNode |= node != 1;
        if (node == 1 && !defersFirstNode) {
            if (holder != null) {
                close(holder);
            }
            member.open = Set.copyOf(ports.values());
            holder = member;
            isVacant = false;
            enter(Phase.HOLDING);
        }
    }

    /// @param handsOver false for a node of an earlier release
    /// @return whether another node keeps the ports until [#onCaughtUp] is called for this process
    boolean onReady(NodeProcess process, boolean handsOver) {
        Optional<Member> ready = find(process);
        ready.ifPresent(member -> {
            member.handsOver = handsOver;
            member.isCatchingUp = member.node == 1 && holder != null && holder != member;
        });
        reconcile();
        return ready.filter(member -> member.isCatchingUp).isPresent();
    }

    void onCaughtUp(NodeProcess process) {
        find(process).ifPresent(member -> member.isCatchingUp = false);
        reconcile();
    }

    /// Moves the ports away from a node that is about to be stopped.
    void onStopping(NodeProcess process) {
        find(process).ifPresent(member -> member.isLeaving = true);
        reconcile();
    }

    void onReport(NodeProcess process, String line) {
        find(process).ifPresent(member -> {
            if (line.equals("ports-withdrawn")) {
                member.isLeaving = true;
                if (member == holder) {
                    dropHolder();
                }
            } else if (line.startsWith("ports-open")) {
                onAnswer(
                        member,
                        Arrays.stream(line.split(" "))
                                .skip(1)
                                .map(Integer::valueOf)
                                .collect(Collectors.toSet()));
            }
        });
        reconcile();
    }

    /// Takes the next step, if one is due. Call it when a process has ended.
    void reconcile() {
        members.values().removeIf(member -> !member.process.isAlive());
        if (holder != null && !members.containsValue(holder)) {
            dropHolder();
        }
        Member next = isStopping.getAsBoolean() ? null : choose();
        if (holder == null && next == null) {
            isVacant = true;
        } else if (holder == null && next != null) {
            holder = next;
            retryDelay = RETRY_MIN;
            if (isVacant) {
                checkAndOpen(next);
            } else {
                open(next, _ -> true);
            }
        } else if (holder != null && holder.handsOver && phase == Phase.HOLDING && next != null && next != holder) {
            enter(Phase.CLOSING);
            close(holder);
        }
        if (phase == Phase.HOLDING) {
            settled.complete(null);
        }
    }

    /// Completes when no handover is in progress. That of a frozen holder lasts until it resumes.
    CompletableFuture<Void> settled() {
        reconcile();
        return settled;
    }

    StandardPorts status() {
        reconcile();
        Set<Integer> open = holder == null ? Set.of() : holder.open;
        return new StandardPorts(
                holder == null || open.isEmpty() ? 0 : holder.node,
                ports.values().stream().filter(open::contains).toList(),
                ports.values().stream().filter(port -> !open.contains(port)).toList(),
                candidates()
                        .filter(member -> member != holder)
                        .map(member -> member.node)
                        .toList());
    }

    private Optional<Member> find(NodeProcess process) {
        return members.values().stream()
                .filter(member -> member.process.equals(process))
                .findFirst();
    }

    private Stream<Member> candidates() {
        return members.values().stream()
                .filter(member -> member.handsOver && !member.isLeaving)
                .filter(member -> member == holder || member.unanswered == 0);
    }

    /// The ports move only to a node 1 that has caught up, or away from a node that cannot serve them.
    private @Nullable Member choose() {
        List<Member> candidates = candidates().toList();
        if (candidates.isEmpty()) {
            return null;
        }
        Member lowest = candidates.getFirst();
        boolean takesThemBack = lowest.node == 1 && !lowest.isCatchingUp;
        return !takesThemBack && holder != null && candidates.contains(holder) && !holder.open.isEmpty()
                ? holder
                : lowest;
    }

    private void onAnswer(Member member, Set<Integer> open) {
        member.unanswered--;
        if (member != holder || member.unanswered > 0) {
            return;
        }
        if (phase == Phase.CLOSING) {
            dropHolder();
            return;
        }
        if (!open.equals(member.open)) {
            LOG.info(
                    "{} accepts on the standard ports {}",
                    Supervised.nodeName(member.node),
                    open.stream().sorted().toList());
        }
        member.open = open;
        enter(Phase.HOLDING);
        if (open.size() < ports.size()) {
            inThisPhase(retryDelay, () -> checkAndOpen(member));
            retryDelay = Duration.ofMillis(Math.min(RETRY_MAX.toMillis(), 2 * retryDelay.toMillis()));
        }
    }

    /// A bind alone can succeed beside another program's listener; see [PortCheck#probing].
    private void checkAndOpen(Member member) {
        enter(Phase.CHECKING);
        long begun = epoch;
        Set<Integer> held = member.open;
        scheduler.offload(() -> {
            Set<Integer> usable = ports.values().stream()
                    .filter(port -> held.contains(port) || isFree.test(port))
                    .collect(Collectors.toSet());
            scheduler.schedule(Duration.ZERO, () -> {
                if (epoch == begun) {
                    open(member, usable::contains);
                }
            });
        });
    }

    private void open(Member member, Predicate<Integer> isUsable) {
        isVacant = false;
        enter(Phase.OPENING);
        send(member, "open-ports", isUsable);
        passOverIfSilent(member);
    }

    private void passOverIfSilent(Member member) {
        inThisPhase(OPEN_TIMEOUT, () -> {
            if (member.open.isEmpty() && candidates().anyMatch(other -> other != member)) {
                close(member);
                dropHolder();
                reconcile();
            } else {
                passOverIfSilent(member);
            }
        });
    }

    private void close(Member member) {
        send(member, "close-ports", _ -> true);
    }

    private void send(Member member, String command, Predicate<Integer> isNamed) {
        member.unanswered++;
        member.process.sendCommand(command
                + ports.entrySet().stream()
                        .filter(port -> isNamed.test(port.getValue()))
                        .map(port -> " " + port.getKey() + "=" + port.getValue())
                        .collect(Collectors.joining()));
    }

    private void dropHolder() {
        if (holder != null) {
            holder.open = Set.of();
        }
        holder = null;
        enter(Phase.HOLDING);
    }

    private void enter(Phase next) {
        phase = next;
        epoch++;
        if (next != Phase.HOLDING && settled.isDone()) {
            settled = new CompletableFuture<>();
        }
    }

    private void inThisPhase(Duration delay, Runnable task) {
        long begun = epoch;
        scheduler.schedule(delay, () -> {
            if (epoch == begun && !isStopping.getAsBoolean()) {
                task.run();
            }
        });
    }
}
