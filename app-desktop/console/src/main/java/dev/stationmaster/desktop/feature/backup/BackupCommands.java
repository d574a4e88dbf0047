package dev.stationmaster.desktop.feature.backup;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.shell.ClusterPageExtension;
import dev.stationmaster.desktop.shell.Desk;
import java.util.List;

/// The backup and restore entries of the cluster page.
public record BackupCommands(Desk desk) implements ClusterPageExtension {

    @Override
    public List<Deed> commands() {
        return List.of(
                Deed.of(Action.BACKUP, List.of(BackupForm.DEFAULT_NAME), () -> new BackupDialog(desk).show()),
                Deed.of(Action.RESTORE, List.of(BackupForm.DEFAULT_NAME), () -> new RestoreDialog(desk).show()));
    }
}
