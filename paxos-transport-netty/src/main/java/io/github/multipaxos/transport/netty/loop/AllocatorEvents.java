package io.github.multipaxos.transport.netty.loop;

import io.netty.buffer.ByteBuf;

/**
 * Keeps Netty from pinning the class loader of a deployment, such as a war. Its allocators add a
 * listener to the Flight Recorder that nobody else can remove. Only a system property prevents
 * that, and Netty reads it once, when it is first used.
 */
public final class AllocatorEvents {

  private AllocatorEvents() {}

  /** Turns the events off, unless Netty can never be unloaded, or the user has set the property. */
  public static void disableInDeployments() {
    if (!ClassLoader.getSystemClassLoader().equals(ByteBuf.class.getClassLoader())) {
      System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    }
  }
}
