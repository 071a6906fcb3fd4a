import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import java.nio.file.Path;

class Witness {
  public static void main(String[] args) throws Exception {
    Replica.runWitness("bank", Settings.read(Path.of(args[0]), ""));
  }
}
