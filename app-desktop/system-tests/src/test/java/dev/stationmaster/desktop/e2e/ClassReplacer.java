package dev.stationmaster.desktop.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;

/// A Java agent that loads the classes of a directory in place of the product's.
public record ClassReplacer(Path directory) implements ClassFileTransformer {
    public static void premain(String directory, Instrumentation instrumentation) {
        instrumentation.addTransformer(new ClassReplacer(Path.of(directory)));
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> type, ProtectionDomain domain, byte[] bytes) {
        if (name == null || !name.startsWith("dev/stationmaster/")) {
            return null;
        }
        Path replacement = directory.resolve(name + ".class");
        try {
            return Files.exists(replacement) ? Files.readAllBytes(replacement) : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
