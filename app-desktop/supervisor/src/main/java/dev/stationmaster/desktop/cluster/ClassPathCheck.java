package dev.stationmaster.desktop.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/// Validates the class path on which a rolling restart is about to start nodes and gateway. The supervisor that
/// assembled it may be of an earlier release, and the JVM reports a missing class only at its first use.
final class ClassPathCheck {
    private ClassPathCheck() {}

    /// @throws ClusterException if an entry does not exist
    static void requireFiles(List<Path> classPath) {
        for (Path entry : classPath) {
            if (!Files.exists(entry)) {
                throw incomplete(entry + " is missing");
            }
        }
    }

    /// Follows the references of our own classes from `mainClasses`, without loading any.
    ///
    /// @throws ClusterException if `loader` lacks one of our classes, or a library class that they refer to
    static void requireClasses(ClassLoader loader, List<String> mainClasses) {
        Queue<String> pending = new ArrayDeque<>();
        mainClasses.forEach(name -> pending.add(name.replace('.', '/')));
        Set<String> seen = new HashSet<>(pending);
        while (!pending.isEmpty()) {
            references(loader, pending.remove()).stream().filter(seen::add).forEach(pending::add);
        }
    }

    private static List<String> references(ClassLoader loader, String internalName) {
        String name = internalName.replace('/', '.');
        try (InputStream in = loader.getResourceAsStream(internalName + ".class")) {
            if (in == null) {
                throw incomplete("class " + name + " is missing");
            }
            List<String> references = new ArrayList<>();
            if (name.startsWith("dev.stationmaster.")) {
                for (PoolEntry entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
                    if (entry instanceof ClassEntry type && !type.asSymbol().isArray()) {
                        references.add(type.asInternalName());
                    }
                }
            }
            return references;
        } catch (IOException | IllegalArgumentException cause) {
            throw incomplete("class " + name + " is unreadable (" + cause.getMessage() + ")");
        }
    }

    private static ClusterException incomplete(String reason) {
        return ClusterException.failed(
                "SM-INSTALLATION",
                "the class path of the installed release is incomplete: " + reason
                        + ". No node was stopped. Reinstall or rebuild Stationmaster, then use `down` and `up`");
    }
}
