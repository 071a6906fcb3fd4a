package io.github.multipaxos.cli.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.files.UnfinishedFile;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Where an export goes: the standard output, or a new file that appears only when it is whole. */
final class ExportOutput implements Closeable {

  private static final int CHARS_BETWEEN_CHECKS = 1 << 16;

  private final PrintWriter out;
  private final String problem;
  private final @Nullable UnfinishedFile file;
  private final Thread onTermination = new Thread(this::discard);
  private long unchecked;

  /** Ends an export whose output takes no more. It is no failure of the data that is read. */
  static final class Closed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Closed(String message) {
      super(message);
    }
  }

  private ExportOutput(PrintWriter out, String problem, @Nullable UnfinishedFile file) {
    this.out = out;
    this.problem = problem;
    this.file = file;
  }

  static ExportOutput to(PrintWriter out) {
    return new ExportOutput(out, "the export is incomplete: its output is closed or full", null);
  }

  /** Begins a file that only its owner can read. */
  static ExportOutput to(Path given) throws IOException {
    Path target = given.toAbsolutePath();
    Path parent = target.getParent();
    if (parent == null || Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(given.toString());
    } else if (!Files.isDirectory(parent)) {
      throw new IOException(parent + " is not a directory; create it first");
    }
    UnfinishedFile file = UnfinishedFile.create(target);
    ExportOutput output =
        new ExportOutput(
            new PrintWriter(new BufferedWriter(Channels.newWriter(file.channel(), UTF_8))),
            given + " was not written: the command was interrupted, or the disk is full or fails",
            file);
    Runtime.getRuntime().addShutdownHook(output.onTermination);
    return output;
  }

  void line(String text) {
    out.print(text);
    out.print('\n');
    unchecked += text.length();
    if (unchecked >= CHARS_BETWEEN_CHECKS) {
      flush();
    }
  }

  private void flush() {
    unchecked = 0;
    if (out.checkError()) {
      throw new Closed(problem);
    }
  }

  /** Flushes the lines, and gives a file its name. */
  void finish() throws IOException {
    flush();
    if (file != null) {
      file.finish();
    }
  }

  private void discard() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      return; // the next export to this file deletes what is left
    }
  }

  @Override
  public void close() {
    discard();
    try {
      Runtime.getRuntime().removeShutdownHook(onTermination);
    } catch (IllegalStateException e) {
      return; // the process is being terminated, and the hook does the same
    }
  }
}
