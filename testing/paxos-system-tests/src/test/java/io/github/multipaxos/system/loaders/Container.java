package io.github.multipaxos.system.loaders;

import java.io.File;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Deploys an application as a servlet container does: with the library in its own class loader, and
 * on a thread that outlives it. Fails unless that loader is collected afterwards. The arguments are
 * the class of the application, and a directory for its method {@code run}.
 */
final class Container {

  /** Idle threads of the library end after ten seconds. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private Container() {}

  public static void main(String[] args) throws Exception {
    Reference<ClassLoader> loader = deploy(args[0], args[1]);
    for (long began = System.nanoTime(); !loader.refersTo(null); System.gc()) {
      if (System.nanoTime() - began > PATIENCE.toNanos()) {
        System.err.println(
            "the loader has leaked; threads: " + Thread.getAllStackTraces().keySet());
        System.exit(1);
      }
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }

  private static Reference<ClassLoader> deploy(String application, String data) throws Exception {
    String[] entries = System.getProperty("java.class.path").split(File.pathSeparator, -1);
    URL[] urls = new URL[entries.length];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = Path.of(entries[i]).toUri().toURL();
    }
    ClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
    Thread.currentThread().setContextClassLoader(loader);
    try {
      loader.loadClass(application).getMethod("run", Path.class).invoke(null, Path.of(data));
    } finally {
      Thread.currentThread().setContextClassLoader(Container.class.getClassLoader());
    }
    return new WeakReference<>(loader);
  }
}
