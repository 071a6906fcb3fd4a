import io.github.multipaxos.replica.Replica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.text.Normalizer;
import java.util.*;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.csv.*;

class Importer {
  static final String ACCOUNT = "(?!(?i)(sub|grand )?totals?$)[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} .,'@_-]*";

  static int run(Replica<Bank.State, Bank.Request, Object> bank, Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    List<Bank.Row> rows = parse(content); // checks every line before the first command
    String hash = DigestUtils.sha256Hex(content);
    int done = bank.read(state -> state.imported().getOrDefault(hash, 0)).join();
    while (done < rows.size()) {
      var batch = rows.subList(done, Math.min(done + 1000, rows.size()));
      done = bank.client().call(new Bank.Import(hash, done, batch)).join();
    }
    return done;
  }

  static List<Bank.Row> parse(byte[] content) throws IOException {
    String text = new String(content, StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "");
    var format = CSVFormat.DEFAULT.builder().setIgnoreSurroundingSpaces(true).setTrim(true).get();
    var rows = new ArrayList<Bank.Row>();
    try (var csv = CSVParser.parse(Normalizer.normalize(text, Normalizer.Form.NFC), format)) {
      for (CSVRecord row : csv) {
        if (String.join(",", row).matches("(?i),*|account,balance")) continue; // empty, or the header
        if (row.size() != 2 || !row.get(0).matches(ACCOUNT) || !row.get(1).matches("-?\\d{1,18}")) {
          throw new IOException("line " + csv.getCurrentLineNumber() + " has " + row.toList()
              + "; write an account and a whole number in UTF-8, as in ann,1250");
        }
        rows.add(new Bank.Row(row.get(0), Long.parseLong(row.get(1))));
      }
    }
    return rows;
  }
}
