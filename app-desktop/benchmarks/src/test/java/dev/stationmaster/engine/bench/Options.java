package dev.stationmaster.engine.bench;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;

/// What the caller asked for.
///
/// @param home the checkout
/// @param works names, in order; empty for all
/// @param messages of a round, 0 for each work's own number
/// @param scale of the works' own numbers and waits: below 1 to try whether all works
/// @param clients each workload runs once with each of them that it can use
/// @param warmUpSeconds empty for each workload's default
/// @param fsyncColumn whether nats-server is also measured with `sync_interval: always`
/// @param isLong whether recovery is measured with all that the table asks for
/// @param speedFloors whether a missed floor of a speed fails the run
/// @param isBare whether the shared Stationmaster is the bare broker, and not a cluster of `up`
/// @param fsyncDelayMillis what `./bench` has added to every fsync of this process and its descendants
/// @param program our `stationmaster`
/// @param against what it is compared with: a nats-server, or the `stationmaster` of another build
record Options(
        Path home,
        List<String> works,
        int rounds,
        int messages,
        double scale,
        List<Client> clients,
        OptionalInt warmUpSeconds,
        boolean fsyncColumn,
        boolean isLong,
        boolean speedFloors,
        boolean isBare,
        int fsyncDelayMillis,
        Path program,
        Path against,
        Path store) {

    static Options parse(String[] words) {
        Path home = Path.of(words[0]);
        Options all = new Options(
                home,
                List.of(),
                5,
                0,
                1,
                List.of(Client.JNATS),
                OptionalInt.empty(),
                true,
                false,
                true,
                false,
                0,
                home.resolve("stationmaster"),
                ServerKind.natsServer(),
                home.resolve("target/bench"));
        List<String> rest = Arrays.asList(words).subList(1, words.length);
        for (int at = 0; at < rest.size(); at++) {
            String word = rest.get(at);
            if (List.of("--long", "--no-speed-floors", "--bare", "--no-fsync-column")
                    .contains(word)) {
                all = all.with(word, "");
                continue;
            }
            if (at + 1 == rest.size()) {
                throw new IllegalArgumentException(word + " is unknown or lacks its value");
            }
            all = all.with(word, rest.get(++at));
        }
        return all;
    }

    /// The chosen clients that the workload can use, or else its fallback.
    List<Client> clientsOf(Work work) {
        List<Client> usable = clients.stream().filter(work.clients()::contains).toList();
        return usable.isEmpty() ? work.clients().stream().limit(1).toList() : usable;
    }

    Path program(ServerKind kind) {
        return kind == ServerKind.OURS ? program : against;
    }

    private Options with(String name, String value) {
        List<String> chosen = name.equals("--work") ? List.of(value.split(",")) : works;
        int times = name.equals("--rounds") ? number(name, value, 1) : rounds;
        int count = name.equals("--messages") ? number(name, value, 1) : messages;
        double part = name.equals("--scale") ? Double.parseDouble(value) : scale;
        List<Client> chosenClients = name.equals("--client")
                ? Arrays.stream(value.split(",", -1))
                        .map(Client::named)
                        .distinct()
                        .toList()
                : clients;
        boolean known = List.of(
                        "--work",
                        "--rounds",
                        "--messages",
                        "--scale",
                        "--client",
                        "--warm-up",
                        "--no-fsync-column",
                        "--program",
                        "--against",
                        "--store",
                        "--long",
                        "--bare",
                        "--fsync-delay",
                        "--no-speed-floors")
                .contains(name);
        if (!known) {
            throw new IllegalArgumentException("unknown flag " + name);
        }
        return new Options(
                home,
                chosen,
                times,
                count,
                part,
                chosenClients,
                name.equals("--warm-up") ? OptionalInt.of(number(name, value, 0)) : warmUpSeconds,
                fsyncColumn && !name.equals("--no-fsync-column"),
                isLong || name.equals("--long"),
                speedFloors && !name.equals("--no-speed-floors"),
                isBare || name.equals("--bare"),
                name.equals("--fsync-delay") ? number(name, value, 1) : fsyncDelayMillis,
                name.equals("--program") ? Path.of(value) : program,
                name.equals("--against") ? Path.of(value) : against,
                name.equals("--store") ? Path.of(value).toAbsolutePath() : store);
    }

    private static int number(String name, String value, int min) {
        if (!value.matches("\\d{1,9}") || Integer.parseInt(value) < min) {
            throw new IllegalArgumentException(name + " " + value + " (expected: a whole number, " + min + " or more)");
        }
        return Integer.parseInt(value);
    }
}
