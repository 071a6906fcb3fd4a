package io.github.multipaxos.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages for directories that cannot be used. */
class DiskDirectoryTest {

  @TempDir private Path temporary;

  @Test
  void namesAFileThatIsInThePlaceOfADirectory() throws IOException {
    Path file = Files.createFile(temporary.resolve("file"));

    assertThatThrownBy(new DiskDirectory(file)::create)
        .hasMessage(
            "cannot create the directory %s: %s is a file, not a directory; configure another path",
            file, file);
    assertThatThrownBy(new DiskDirectory(file.resolve("data"))::create)
        .hasMessageContaining(file + " is a file, not a directory");
  }

  @Test
  void sharesANewParentWithOthersThatAreCreatedAtOnce() throws Exception {
    int count = 8;
    CyclicBarrier together = new CyclicBarrier(count);
    List<FutureTask<Path>> tasks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Path data = temporary.resolve("a/b/c/d/e/f/" + i);
      FutureTask<Path> task =
          new FutureTask<>(
              () -> {
                together.await();
                new DiskDirectory(data).create();
                return data;
              });
      tasks.add(task);
      new Thread(task).start();
    }

    for (FutureTask<Path> task : tasks) {
      assertThat(task.get()).isDirectory();
    }
  }

  @Test
  void namesTheMissingTargetOfALink() throws IOException {
    Path link = temporary.resolve("link");
    Files.createSymbolicLink(link, temporary.resolve("nowhere"));

    assertThatThrownBy(new DiskDirectory(link)::create)
        .hasMessageContaining(
            "is a symbolic link to " + temporary.resolve("nowhere") + ", which does not exist");
  }

  @Test
  void saysWhyItCannotBeLocked() throws IOException {
    Path lock = Files.createDirectory(temporary.resolve("lock"));

    assertThatThrownBy(() -> new DiskDirectory(temporary).lock("lock"))
        .hasMessageStartingWith("cannot lock " + lock + ": ");
  }

  /**
   * Simulates the errors of the operating system, because the user who runs the tests may have all
   * permissions.
   */
  @Test
  void saysWhatTheSystemDoesNotAllow() {
    Path data = temporary.resolve("data");

    IOException denied =
        PathErrors.explain("lock", data, new AccessDeniedException(data.toString()));
    IOException readOnly =
        PathErrors.explain(
            "create the directory",
            data,
            new FileSystemException(data.toString(), null, "Read-only file system"));
    IOException other =
        PathErrors.explain(
            "lock", data, new FileSystemException(data.toString(), null, "Too many open files"));

    assertThat(denied)
        .hasMessageStartingWith("cannot lock " + data + ": permission denied for user ")
        .hasMessageContaining(System.getProperty("user.name"));
    assertThat(readOnly).hasMessageContaining("the file system is read-only; mount it for writing");
    assertThat(other).hasMessage("cannot lock " + data + ": Too many open files");
  }
}
