package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.Release;
import java.io.File;
import java.net.BindException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;

/// A cluster of fake nodes and a fake gateway over a real PostgreSQL.
final class ClusterFixture {
    /// PostgreSQL is unpacked once for all tests of the build.
    static final Path POSTGRES = Path.of("target", "postgres-bin").toAbsolutePath();

    static final Programs PROGRAMS =
            new Programs(FakeNodeMain.class.getName(), FakeGatewayMain.class.getName(), Optional.of(POSTGRES));

    private ClusterFixture() {}

    static ClusterOptions options(Path data, Optional<Integer> nodes) {
        return new ClusterOptions(
                new DataDirectory(data),
                nodes,
                ClusterOptions.LOOPBACK,
                true,
                PortBases.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// With the standard ports, except for `bases`.
    static ClusterOptions options(DataDirectory data, PortBases bases, ProtocolChoice protocols) {
        return new ClusterOptions(
                data,
                Optional.empty(),
                ClusterOptions.LOOPBACK,
                false,
                bases,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                TlsChoice.UNSAID,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                protocols);
    }

    /// Binds nothing, and reports these ports as in use.
    static PortCheck taken(Integer... ports) {
        return new PortCheck(ClusterOptions.LOOPBACK, (_, port) -> {
            if (List.of(ports).contains(port)) {
                throw new BindException("Address already in use");
            }
        });
    }

    static ProtocolChoice choice(String protocols, String mqttAnonymous) {
        return new ProtocolChoice(Optional.of(ProtocolChoice.parse(protocols)), Optional.of(mqttAnonymous));
    }

    static Supervisor supervisor(Path data, int nodes) {
        return new Supervisor(options(data, Optional.of(nodes)), PROGRAMS, new Installation(classPathOfFakes()));
    }

    /// Only what the fakes use: opening every JAR of the tests would slow down each start.
    static String classPathOfFakes() {
        return Stream.of(FakeNodeMain.class, Release.class, JsonParser.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(location -> Path.of(URI.create(location.toString())).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
