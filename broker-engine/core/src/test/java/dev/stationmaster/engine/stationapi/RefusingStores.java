package dev.stationmaster.engine.stationapi;

import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Predicate;

/// Stores of which some are refused for a missing right.
public final class RefusingStores {
    private RefusingStores() {}

    /// @param isRefused tests the name of the store's accessor, such as `producers`
    public static MetadataStores of(MetadataStores stores, Predicate<String> isRefused) {
        return (MetadataStores) Proxy.newProxyInstance(
                MetadataStores.class.getClassLoader(),
                new Class<?>[] {MetadataStores.class},
                (_, method, arguments) -> {
                    if (isRefused.test(method.getName())) {
                        throw new MetadataException(new DatabaseFault(
                                DatabaseFault.Cause.MISSING_RIGHT, "No right on " + method.getName() + ".", ""));
                    }
                    try {
                        return method.invoke(stores, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }
}
