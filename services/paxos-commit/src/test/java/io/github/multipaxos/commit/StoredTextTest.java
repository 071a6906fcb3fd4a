package io.github.multipaxos.commit;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Xids and entries outlive the release that wrote them, so these texts must never change. */
class StoredTextTest {

  private static final String ID = "0123456789ab-1798299583000001-7";
  private static final String COMMIT =
      "1 commit 1000 a:00000000000a:P b:00000000000b:R c:00000000000c:D";

  @Test
  void anXid() {
    BranchId xid = new BranchId(TransactionId.parse(ID).orElseThrow(), "orders", 30);

    assertThat(xid.getFormatId()).isEqualTo(1347961649);
    assertThat(xid.getGlobalTransactionId()).asString(US_ASCII).isEqualTo(ID);
    assertThat(xid.getBranchQualifier()).asString(US_ASCII).isEqualTo("orders:30");
    assertThat(BranchId.of(xid)).contains(xid);
    assertThat(Link.identityOf("name orders")).isEqualTo("5758f958ad03");
    assertThat(List.of(History.KEY, Verdicts.OPEN, Verdicts.KEPT))
        .containsExactly("xa/history", "xa/open/tx/", "xa/kept/");
  }

  @Test
  void theLongestXidFits() {
    Xid xid =
        new BranchId(
            new TransactionId("0123456789ab", Long.MAX_VALUE, Long.MAX_VALUE),
            "x".repeat(40),
            86_400);

    assertThat(BranchId.of(xid)).isPresent();
    assertThat(xid.getGlobalTransactionId()).hasSizeLessThanOrEqualTo(Xid.MAXGTRIDSIZE);
    assertThat(xid.getBranchQualifier()).hasSizeLessThanOrEqualTo(Xid.MAXBQUALSIZE);
    Base64.Encoder base64 = Base64.getEncoder();
    assertThat(
            xid.getFormatId()
                + "_"
                + base64.encodeToString(xid.getGlobalTransactionId())
                + "_"
                + base64.encodeToString(xid.getBranchQualifier()))
        .hasSizeLessThan(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        COMMIT,
        "1 abort 1000",
        "1 abort 1000 a:00000000000a:C b:00000000000b:A c:00000000000c:M d:00000000000d:H"
      })
  void aDecision(String text) {
    assertThat(Verdict.parse(text).map(Verdict::text)).contains(text);
  }

  @Test
  void aReceiptIsAPartThatIsDone() {
    Verdict verdict =
        Verdict.parse("1 commit 1000 a:00000000000a:D a@1.733.24117248:00000000000b:D")
            .orElseThrow();

    Receipt receipt = Receipt.in(verdict, "a").orElseThrow();
    assertThat(receipt).isEqualTo(new Receipt("00000000000b", "1.733.24117248"));
    assertThat(receipt.asPart("a")).isEqualTo(verdict.parts().get(1));
    assertThat(verdict.isFinished()).isTrue();
  }

  @Test
  void aResourceThatNobodyScansIsInDoubt() {
    Map<String, String> entries =
        Map.of(
            "xa/open/seen//00000000000a", "1 SCANNED - dead 1000",
            "xa/open/seen/down", "1 UNREACHABLE - down 10000",
            "xa/open/seen/shared", "1 UNREACHABLE - shared 1000",
            "xa/open/seen//00000000000b", "1 SCANNED - shared 19000");

    assertThat(InDoubt.parse(entries, Instant.ofEpochMilli(20_000)))
        .singleElement()
        .asString()
        .contains("resources=[dead, down]", "no resolver scans dead", "cannot scan down");
  }

  @Test
  void whatIsInDoubt() {
    Map<String, String> entries =
        Map.of(
            "xa/open/tx/" + ID,
            COMMIT,
            "xa/open/tx/young",
            "1 commit 9000 a:00000000000a:P",
            "xa/open/tx/done",
            "1 commit 1000 a:00000000000a:D",
            "xa/open/seen/b",
            "1 UNREACHABLE - b 500",
            "xa/open/seen/a/00000000000a",
            "1 FOREIGN other a 9500\n2 NEWER\n1 UNDECIDED slow a 2000",
            "other",
            "anything");

    assertThat(InDoubt.parse(entries, Instant.ofEpochMilli(10_000)))
        .map(
            it ->
                it.id()
                    + " "
                    + it.decision()
                    + " "
                    + it.resources()
                    + " "
                    + it.note().split(":", -1)[0])
        .containsExactly(
            ID + " COMMIT [a, b] unreachable", "slow NONE [a] ", "other NONE [a] foreign");
  }
}
