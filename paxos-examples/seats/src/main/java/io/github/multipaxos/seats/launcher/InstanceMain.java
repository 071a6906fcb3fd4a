package io.github.multipaxos.seats.launcher;

import io.github.multipaxos.seats.SeatsApplication;
import java.io.IOException;
import java.io.OutputStream;

/** Runs an instance that ends with the launcher, even if that is killed. */
public final class InstanceMain {

  private InstanceMain() {}

  public static void main(String[] args) throws IOException {
    SeatsApplication.main(args);
    System.in.transferTo(OutputStream.nullOutputStream()); // until the launcher's pipe closes
    System.exit(0);
  }
}
