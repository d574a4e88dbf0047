package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.masking.MaskedViews;
import dev.stationmaster.desktop.preferences.ClusterPreferences;
import dev.stationmaster.gateway.contract.Rights;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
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

    private static final Pattern LOOPBACK = Pattern.compile("127\\.|localhost|\\[::1]");

    private final ObjectProperty<Discovery> discovery = new SimpleObjectProperty<>(Discovery.DONE);
    private final ReadOnlyObjectWrapper<Optional<ConsoleLink>> link = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanProperty live = new SimpleBooleanProperty(true);
    private final ObjectProperty<Rights> rights = new SimpleObjectProperty<>(Rights.ROOT);
    private List<String> commandOptions = List.of();
    private Optional<Path> dataDirectory = Optional.empty();
    private String preferenceName = ClusterPreferences.DEFAULT_CLUSTER;
    private Optional<ConsoleLink> unmasked = Optional.empty();
    private FieldMask mask = FieldMask.NONE;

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

    /// Sets the name under which this cluster's preferences are stored.
    public void setPreferenceName(String name) {
        preferenceName = name;
    }

    /// Whether the console is connected to a cluster of this computer by its data directory.
    public boolean local() {
        return connected() && !remote();
    }

    /// Whether the cluster was opened by address. A loopback address counts too, as it may be a tunnel.
    public boolean remote() {
        return commandOptions.contains("--api")
                || (dataDirectory.isEmpty()
                        && connected()
                        && !LOOPBACK.matcher(link().address()).lookingAt());
    }

    /// The cluster's name in preference keys: its address if it is remote.
    public String keptAs() {
        return remote() && connected() ? link().address() : preferenceName;
    }

    /// The mask that [#link] applies to messages and dead letters.
    public FieldMask mask() {
        return mask;
    }

    public void setMask(FieldMask next) {
        mask = next;
        link.set(unmasked.map(plain -> MaskedViews.wrap(plain, mask)));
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
        unmasked = Optional.of(next);
        link.set(Optional.of(MaskedViews.wrap(next, mask)));
        discovery.set(Discovery.DONE);
    }

    public void disconnect() {
        unmasked = Optional.empty();
        link.set(Optional.empty());
    }
}
