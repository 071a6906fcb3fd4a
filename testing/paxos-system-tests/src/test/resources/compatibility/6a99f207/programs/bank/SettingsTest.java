import static org.junit.jupiter.api.Assertions.*;
import io.github.multipaxos.text.Settings;
import java.nio.file.*;
import org.junit.jupiter.api.Test;

class SettingsTest {
  @Test
  void knowsEveryKeyOfThePages() throws Exception {
    try (var files = Files.list(Path.of("settings"))) {
      for (Path file : files.toList()) {
        assertEquals(Files.readAllLines(file).size(), Settings.read(file, "").givenKeys().size(), file::toString);
      }
    }
  }
}
