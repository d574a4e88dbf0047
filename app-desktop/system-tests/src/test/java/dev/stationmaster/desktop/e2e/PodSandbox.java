package dev.stationmaster.desktop.e2e;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Builds what a container engine would give to a pod's only container: its environment, and a read-only root with the
/// machine's programs, the checkout and the pod's volumes.
final class PodSandbox {
    private static final String ENTER = """
            root=$1 user=$2; shift 2
            mount -t tmpfs -o mode=755 image "$root"
            while [ "$1" != -- ]; do
              if [ -d "$2" ]; then mkdir -p "$root$3"; else mkdir -p "$(dirname "$root$3")" && touch "$root$3"; fi
              if [ "$1" = rw ]; then mount --rbind "$2" "$root$3"; else mount --bind -o ro "$2" "$root$3"; fi
              shift 3
            done
            shift
            echo "image:x:$user:$user::/nonexistent:/bin/sh" >"$root/etc/passwd"
            mount -o remount,ro "$root"
            exec chroot "$root" setpriv --reuid "$user" --regid "$user" --clear-groups --no-new-privs --pdeathsig KILL env -i "$@"
            """;

    private final ControlPlane api;
    private final JsonNode pod;
    private final JsonNode container;
    private final Path directory;
    private final int user;

    /// Where each volume is on this machine.
    private final Map<String, Path> volumes = new LinkedHashMap<>();

    /// @param claims has a directory for each PersistentVolumeClaim
    PodSandbox(ControlPlane api, JsonNode pod, Path directory, Path claims) throws IOException {
        this.api = api;
        this.pod = pod;
        this.container = pod.at("/spec/containers/0");
        this.directory = directory;
        this.user = pod.at("/spec/securityContext/runAsUser").asInt();
        for (JsonNode volume : pod.at("/spec/volumes")) {
            String claim = volume.at("/persistentVolumeClaim/claimName").asString("");
            Path source = claim.isEmpty()
                    ? directory.resolve(volume.get("name").asString())
                    : claims.resolve(api.get("persistentvolumeclaims/" + claim)
                            .at("/metadata/uid")
                            .asString());
            share(Files.createDirectories(source), "rwxrwxr-x");
            volumes.put(volume.get("name").asString(), source);
        }
        Files.createDirectories(directory.resolve("root"));
        Files.createDirectories(directory.resolve("bin"));
        Files.createSymbolicLink(directory.resolve("bin/stationmaster"), Path.of(Product.program()));
        String limit = container.at("/resources/limits/memory").asString();
        long mebibytes = Long.parseLong(limit.replaceFirst("[MG]i", "")) * (limit.endsWith("Gi") ? 1024 : 1);
        Files.writeString(directory.resolve("memory.max"), (mebibytes << 20) + "\n");
    }

    private void share(Path path, String permissions) throws IOException {
        Files.setAttribute(
                path, "unix:gid", pod.at("/spec/securityContext/fsGroup").asInt());
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    /// Writes the present contents of the pod's ConfigMaps and Secrets.
    void syncVolumes() throws IOException {
        for (JsonNode volume : pod.at("/spec/volumes")) {
            Path target = volumes.get(volume.get("name").asString());
            if (volume.has("configMap")) {
                JsonNode data = api.get(
                                "configmaps/" + volume.at("/configMap/name").asString())
                        .get("data");
                for (String key : data.propertyNames()) {
                    write(target.resolve(key), data.get(key).asString());
                }
            } else if (volume.has("secret")) {
                JsonNode secret =
                        api.get("secrets/" + volume.at("/secret/secretName").asString());
                for (JsonNode item : volume.at("/secret/items")) {
                    write(
                            target.resolve(item.get("path").asString()),
                            value(secret, item.get("key").asString()));
                }
            }
        }
    }

    private void write(Path file, String text) throws IOException {
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Path next = Files.writeString(directory.resolve("next"), text);
            share(next, "r--r-----");
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    static String value(JsonNode secret, String key) {
        return new String(Base64.getDecoder().decode(secret.get("data").get(key).asString()), StandardCharsets.UTF_8);
    }

    /// The container's command, or else the image's entry point, and its arguments.
    List<String> arguments() throws IOException {
        List<String> arguments = new ArrayList<>();
        container.path("command").forEach(word -> arguments.add(word.asString()));
        if (arguments.isEmpty()) {
            arguments.add("stationmaster");
        }
        container.path("args").forEach(word -> arguments.add(word.asString()));
        environment().forEach((name, value) -> arguments.replaceAll(word -> word.replace("$(" + name + ")", value)));
        return arguments;
    }

    private Map<String, String> environment() throws IOException {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("PATH", "/image/bin:" + postgres().resolve("bin") + ":/usr/bin:/bin");
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("LANG", "C.UTF-8");
        environment.put("STATIONMASTER_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
        for (JsonNode variable : container.path("env")) {
            JsonNode reference = variable.at("/valueFrom/secretKeyRef");
            String field = variable.at("/valueFrom/fieldRef/fieldPath").asString("");
            String value = variable.path("value").asString("");
            if (!reference.isMissingNode()) {
                value = value(
                        api.get("secrets/" + reference.get("name").asString()),
                        reference.get("key").asString());
            } else if (!field.isEmpty()) {
                value = pod.at("/" + field.replace('.', '/')).asString();
            }
            environment.put(variable.get("name").asString(), value);
        }
        return environment;
    }

    /// The command that runs the arguments inside. `ip netns exec` gives it a mount namespace too.
    List<String> enter(String namespace, Path hostsFile, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", namespace, "sh", "-ec", ENTER, "sh"));
        command.addAll(List.of(directory.resolve("root").toString(), String.valueOf(user)));
        for (JsonNode mount : container.get("volumeMounts")) {
            command.addAll(List.of(
                    mount.path("readOnly").asBoolean(false) ? "ro" : "rw",
                    volumes.get(mount.get("name").asString()).toString(),
                    mount.get("mountPath").asString()));
        }
        for (String path : image()) {
            command.addAll(List.of(path.equals("/dev") || path.equals("/proc") ? "rw" : "ro", path, path));
        }
        command.addAll(List.of("ro", hostsFile.toString(), "/etc/hosts"));
        command.addAll(List.of("ro", directory.resolve("bin").toString(), "/image/bin"));
        command.addAll(List.of("ro", directory.resolve("memory.max").toString(), "/sys/fs/cgroup/memory.max", "--"));
        environment().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(arguments);
        return command;
    }

    private static Path postgres() throws IOException {
        return Product.root().resolve("target/run/postgres-unpacked").toRealPath();
    }

    /// The system, the JDK, the checkout and its libraries.
    private static List<String> image() throws IOException {
        Path checkout = Path.of(Product.program()).getParent();
        String classPath =
                Files.readAllLines(checkout.resolve("target/run.args")).get(1).replace("\"", "");
        return Stream.concat(
                        Stream.of(
                                "/usr",
                                "/bin",
                                "/lib",
                                "/lib64",
                                "/dev",
                                "/proc",
                                "/etc/alternatives",
                                System.getProperty("java.home"),
                                checkout.toString(),
                                postgres().toString()),
                        Stream.of(classPath.split(":"))
                                .filter(entry -> !Path.of(entry).startsWith(checkout))
                                .map(entry -> entry.replaceFirst("(/repository)/.*", "$1")))
                .filter(path -> Files.exists(Path.of(path)))
                .distinct()
                .toList();
    }
}
