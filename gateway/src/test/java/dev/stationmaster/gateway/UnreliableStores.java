package dev.stationmaster.gateway;

import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Stores that fail during an outage, as those in PostgreSQL do.
final class UnreliableStores {
    private UnreliableStores() {}

    static MetadataStores of(MetadataStores stores, BooleanSupplier isDown) {
        return (MetadataStores) wrap(MetadataStores.class, stores, isDown);
    }

    private static Object wrap(Class<?> type, Object target, BooleanSupplier isDown) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            Class<?> returned = method.getReturnType();
            boolean isStore = returned.getSimpleName().endsWith("Store");
            if (!isStore && !method.getName().equals("close") && isDown.getAsBoolean()) {
                if (returned == MetadataStatus.class) {
                    return new MetadataStatus.Unavailable("timeout");
                }
                if (returned == DatabaseHealth.class) {
                    return new DatabaseHealth(new MetadataStatus.Unavailable("timeout"), Optional.empty());
                }
                throw new MetadataException(
                        MetadataException.Kind.UNAVAILABLE, "The database is unavailable: timeout", null);
            }
            try {
                Object result = method.invoke(target, arguments);
                return isStore ? wrap(returned, result, isDown) : result;
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        });
    }
}
