package dev.stationmaster.engine.bench;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// What the caller asked for.
///
/// @param home the checkout
/// @param works names, in order; empty for all
/// @param messages of a round, 0 for each work's own number
/// @param scale of the works' own numbers and waits: below 1 to try whether all works
/// @param client of the works that can use either: `jnats`, `raw`, or empty for each work's own choice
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
        String client,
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
                "",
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
            if (List.of("--long", "--no-speed-floors", "--bare").contains(word)) {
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

    Path program(ServerKind kind) {
        return kind == ServerKind.OURS ? program : against;
    }

    private Options with(String name, String value) {
        List<String> chosen = name.equals("--work") ? List.of(value.split(",")) : works;
        int times = name.equals("--rounds") ? number(name, value) : rounds;
        int count = name.equals("--messages") ? number(name, value) : messages;
        double part = name.equals("--scale") ? Double.parseDouble(value) : scale;
        String speaker = name.equals("--client") ? value : client;
        if (!List.of("", "raw", "jnats").contains(speaker)) {
            throw new IllegalArgumentException("--client " + value + " (expected: raw or jnats)");
        }
        boolean known = List.of(
                        "--work",
                        "--rounds",
                        "--messages",
                        "--scale",
                        "--client",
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
                speaker,
                isLong || name.equals("--long"),
                speedFloors && !name.equals("--no-speed-floors"),
                isBare || name.equals("--bare"),
                name.equals("--fsync-delay") ? number(name, value) : fsyncDelayMillis,
                name.equals("--program") ? Path.of(value) : program,
                name.equals("--against") ? Path.of(value) : against,
                name.equals("--store") ? Path.of(value).toAbsolutePath() : store);
    }

    private static int number(String name, String value) {
        int number = Integer.parseInt(value);
        if (number < 1) {
            throw new IllegalArgumentException(name + " " + value + " (expected: 1 or more)");
        }
        return number;
    }
}
