package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.gateway.contract.Rights;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;

/// The cluster that the console is connected to, if any, and whether its figures are live. Owned by the FX thread.
public final class Session {
    /// What is known about a local cluster while the console is not connected to one.
    public enum Discovery {
        SEARCHING,
        /// The search failed, so a cluster may or may not be running.
        FAILED,
        DONE
    }

    private final ObjectProperty<Discovery> discovery = new SimpleObjectProperty<>(Discovery.DONE);
    private final ReadOnlyObjectWrapper<Optional<ConsoleLink>> link = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanProperty live = new SimpleBooleanProperty(true);
    private final ObjectProperty<Rights> rights = new SimpleObjectProperty<>(Rights.ROOT);
    private List<String> commandOptions = List.of();
    private Optional<Path> dataDirectory = Optional.empty();

    public ReadOnlyObjectProperty<Optional<ConsoleLink>> linkProperty() {
        return link.getReadOnlyProperty();
    }

    public ObjectProperty<Discovery> discoveryProperty() {
        return discovery;
    }

    /// False while the user has paused the refreshing.
    public BooleanProperty liveProperty() {
        return live;
    }

    /// What the user may do. When it changes the screen is opened anew, so screens need not follow it.
    public ObjectProperty<Rights> rightsProperty() {
        return rights;
    }

    public Rights rights() {
        return rights.get();
    }

    /// The link of now; screens that need a cluster are opened only while there is one.
    public ConsoleLink link() {
        return link.get().orElseThrow(() -> new IllegalStateException("no cluster is connected"));
    }

    /// The data directory of the selected local cluster, also while it is stopped. Empty for a cluster that was opened
    /// by address.
    public Optional<Path> dataDirectory() {
        return dataDirectory;
    }

    public void setDataDirectory(Optional<Path> directory) {
        dataDirectory = directory;
    }

    /// Whether the cluster is on this computer.
    public boolean local() {
        return link.get()
                .map(ConsoleLink::address)
                .filter(address ->
                        address.startsWith("127.") || address.startsWith("localhost") || address.startsWith("[::1]"))
                .isPresent();
    }

    /// What is kept for this cluster is kept under this name. Clusters of this computer share it, as their ports
    /// change.
    public String keptAs() {
        return local() || !connected() ? "local" : link().address();
    }

    public boolean connected() {
        return link.get().isPresent();
    }

    /// Words that lead a command to the same cluster: none to the one that the command line finds by itself.
    public List<String> commandOptions() {
        return commandOptions;
    }

    public void connect(ConsoleLink next) {
        connect(next, List.of());
    }

    public void connect(ConsoleLink next, List<String> nextOptions) {
        commandOptions = List.copyOf(nextOptions);
        link.set(Optional.of(next));
        discovery.set(Discovery.DONE);
    }

    public void disconnect() {
        link.set(Optional.empty());
    }
}
