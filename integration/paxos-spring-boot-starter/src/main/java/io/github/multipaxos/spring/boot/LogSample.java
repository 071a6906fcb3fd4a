package io.github.multipaxos.spring.boot;

import io.github.multipaxos.Codec;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.log.shared.StoredCommands;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionRequest;
import java.io.IOException;
import java.nio.file.Path;

/** Tells from the oldest commands of a log whether the lock service has written it. */
final class LogSample {

  private static final int ENOUGH = 64;

  /** An idle log may have only the ticks and renewals that all services have. */
  private static final int MAX_COMMANDS = 200_000;

  private final Codec<SessionRequest<Request>> codec =
      SessionRequest.codec(CoordinationService.SERVICE.requests());
  private int all;
  private int ofLocks;
  private int ofOthers;

  static LogSample of(Path directory) throws IOException {
    LogSample sample = new LogSample();
    StoredCommands.read(directory, sample::add);
    return sample;
  }

  private boolean add(Bytes command) {
    try {
      if (codec.decode(command.buffer()).command().orElse(null)
          instanceof SessionCommand.Exec<Request> exec) {
        CoordinationService.SERVICE.check(exec.command(), Integer.MAX_VALUE);
        ofLocks++;
      }
    } catch (RuntimeException e) {
      ofOthers++;
    }
    return ++all < MAX_COMMANDS && ofLocks + ofOthers < ENOUGH;
  }

  boolean isOfLocks() {
    return ofLocks > 0 && ofOthers == 0;
  }

  boolean isOfAnother() {
    return ofOthers > 0 && ofLocks == 0;
  }
}
