package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresProgramsTest {
    @Test
    void areAmongTheDataOnlyWhereNoPackageBringsThem(@TempDir Path folder) throws Exception {
        DataDirectory data = new DataDirectory(folder.resolve("data"));
        String classPath = folder.resolve("app/one.jar") + File.pathSeparator + folder.resolve("app/two.jar");
        assertThat(data.postgresPrograms(classPath)).hasParentRaw(data.root());

        Path packaged = Files.createDirectories(folder.resolve("app/postgres-bin"));
        assertThat(data.postgresPrograms(classPath)).isEqualTo(packaged);
    }
}
