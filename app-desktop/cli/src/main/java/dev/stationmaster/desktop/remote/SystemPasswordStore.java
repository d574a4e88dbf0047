package dev.stationmaster.desktop.remote;

import com.microsoft.credentialstorage.SecretStore;
import com.microsoft.credentialstorage.StorageProvider;
import com.microsoft.credentialstorage.model.StoredCredential;
import dev.stationmaster.metadata.OperatingSystem;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The Windows Credential Manager, the macOS Keychain or the Secret Service of a Linux desktop. Never uses a file.
public final class SystemPasswordStore implements PasswordStore {
    private static final Logger LOG = LoggerFactory.getLogger(SystemPasswordStore.class);
    private static final String PREFIX = "Stationmaster:";
    private static final boolean IS_KEYCHAIN = OperatingSystem.current() == OperatingSystem.MACOS;

    @Override
    public boolean isAvailable() {
        return call(_ -> true).isPresent();
    }

    @Override
    public Optional<String> read(String account) {
        return call(store -> Optional.ofNullable(store.get(PREFIX + encode(account))))
                .flatMap(Function.identity())
                .map(credential -> new String(credential.getPassword()))
                .map(stored -> IS_KEYCHAIN ? KeychainText.decode(stored) : stored);
    }

    /// Reads the password back, because a store may alter or drop it without reporting an error.
    @Override
    public boolean tryWrite(String account, String password) {
        boolean isStored = call(store -> Writes.add(store, encode(account), encode(password)))
                        .orElse(false)
                && read(account).equals(Optional.of(password));
        if (!isStored) {
            delete(account);
        }
        return isStored;
    }

    @Override
    public void delete(String account) {
        var _ = call(store -> store.delete(PREFIX + encode(account)));
    }

    private static String encode(String text) {
        return IS_KEYCHAIN ? KeychainText.encode(text) : text;
    }

    /// Returns empty if the system has no usable store.
    private static <T> Optional<T> call(Function<SecretStore<StoredCredential>, T> operation) {
        try {
            return Optional.ofNullable(
                            StorageProvider.getCredentialStorage(true, StorageProvider.SecureOption.REQUIRED))
                    .map(operation);
        } catch (RuntimeException | Error failure) {
            // The library reports I/O failures and missing native libraries as errors.
            LOG.warn(
                    "Failed to use the system's credential store: {}",
                    failure.getClass().getName());
            return Optional.empty();
        }
    }

    /// Verifying this code loads a class from the library's signed JAR. In the outer class, which is in the AOT cache,
    /// it would make every JVM that uses the cache check that signature when it starts.
    private static final class Writes {
        static boolean add(SecretStore<StoredCredential> store, String account, String password) {
            return store.add(PREFIX + account, new StoredCredential(account, password.toCharArray()));
        }
    }
}
