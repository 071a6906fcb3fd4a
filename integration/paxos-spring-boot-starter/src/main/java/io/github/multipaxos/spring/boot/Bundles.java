package io.github.multipaxos.spring.boot;

import io.github.multipaxos.text.Settings;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/** Turns the SSL bundles that properties name into contexts that follow their reloads. */
final class Bundles {

  private final PaxosProperties properties;
  private final ObjectProvider<SslBundles> bundles;

  Bundles(PaxosProperties properties, ObjectProvider<SslBundles> bundles) {
    this.properties = properties;
    this.bundles = bundles;
  }

  /** Returns the context of the members, whose certificates open the whole log. */
  Optional<Supplier<SSLContext>> ofMembers() {
    return follow("ssl-bundle", bundle -> requireStores(bundle, true));
  }

  /** Checks the bundle of a port. Without a trust store, the JDK trusts every public authority. */
  static void requireStores(SslBundle bundle, boolean needsAuthority) {
    if (bundle.getStores().getKeyStore() == null) {
      throw new IllegalArgumentException(
          "the bundle needs a keystore with a certificate and its key");
    } else if (needsAuthority && bundle.getStores().getTrustStore() == null) {
      throw new IllegalArgumentException(
          "the bundle needs a truststore with the authority of those who may connect");
    }
  }

  /** Returns the context of the bundle that a key names; empty if the key is not given. */
  Optional<Supplier<SSLContext>> follow(String key, Consumer<SslBundle> check) {
    Settings settings = properties.settings();
    if (settings.has(key)) {
      String files = key.equals("serve.ssl-bundle") ? "serve.tls." : "tls.";
      settings.refuse(
          it -> it.startsWith(files) && !it.equals("tls.reload"),
          "names a key file, but paxos." + key + " replaces those; give one or the other");
    }
    return settings.get(key, name -> contextOf(name, check));
  }

  private Supplier<SSLContext> contextOf(String name, Consumer<SslBundle> check) {
    SslBundles all = bundles.getIfAvailable(DefaultSslBundleRegistry::new);
    AtomicReference<SSLContext> latest = new AtomicReference<>();
    Consumer<SslBundle> use = check.andThen(bundle -> latest.set(bundle.createSslContext()));
    try {
      use.accept(all.getBundle(name));
    } catch (NoSuchSslBundleException e) {
      throw new IllegalArgumentException(
          "there is no SSL bundle '" + name + "'; define it under spring.ssl.bundle", e);
    }
    all.addBundleUpdateHandler(name, use);
    return () -> Objects.requireNonNull(latest.get());
  }
}
