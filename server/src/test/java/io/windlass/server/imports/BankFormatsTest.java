package io.windlass.server.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Exports of banks and payment providers, judged by the change of the account that they lead to.
 */
class BankFormatsTest {
    private static final String CAMT = """
                <?xml version="1.0" encoding="UTF-8"?>
                <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt>
                <Stmt><Acct><Id><IBAN>DE02120300000000202051</IBAN></Id></Acct>
                <Bal><Tp><CdOrPrtry><Cd>OPBD</Cd></CdOrPrtry></Tp>
                  <Amt Ccy="EUR">10.00</Amt><CdtDbtInd>CRDT</CdtDbtInd></Bal>
                <Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp>
                  <Amt Ccy="EUR">6.50</Amt><CdtDbtInd>CRDT</CdtDbtInd></Bal>
                <Ntry><Amt Ccy="EUR">3.50</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts>
                  <BookgDt><Dt>2026-01-05</Dt></BookgDt>
                  <NtryDtls><TxDtls><RltdPties><Cdtr><Nm>Baker</Nm></Cdtr></RltdPties>
                  </TxDtls></NtryDtls></Ntry>
                <Ntry><Amt Ccy="EUR">9.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>PDNG</Sts></Ntry>
                </Stmt></BkToCstmrStmt></Document>
                """;
    private static final String MT940 = """
                :20:STARTUMS
                :25:12030000/202051
                :28C:1/1
                :60F:C260104EUR10,00
                :61:2601050105D3,50NMSCNONREF
                :86:Bread
                :61:2601060106RD1,00NMSCNONREF
                :86:Bread back
                :62F:C260106EUR7,50
                -
                """;

    @TempDir
    private Path directory;

    @Test
    void camtHasItsBookedEntriesAndMustAddUp() throws IOException {
        assertEquals("-3.5", change(CAMT));
        refused(CAMT.replace("6.50", "6.60"), "balance");
    }

    @Test
    void mt940TurnsReversalsAndMustAddUp() throws IOException {
        assertEquals("-2.5", change(MT940));
        refused(MT940.replace("EUR7,50", "EUR5,50"), "balance");
    }

    @Test
    void ofxNeedsNoEndTags() throws IOException {
        assertEquals("-3.5", change("""
                OFXHEADER:100
                DATA:OFXSGML

                <OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>USD
                <BANKACCTFROM><ACCTID>1</BANKACCTFROM><BANKTRANLIST>
                <STMTTRN><TRNTYPE>DEBIT<DTPOSTED>20260105120000[-5:EST]<TRNAMT>-3.50
                <FITID>7<NAME>Baker</STMTTRN>
                </BANKTRANLIST></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>
                """));
    }

    @Test
    void theFeesOfProvidersLeaveTheirNetAmounts() throws IOException {
        assertEquals("-0.3", change("""
                Date,Name,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Balance
                01/13/2026,Ann,Website Payment,Completed,USD,10.00,-0.59,9.41,A1,9.41
                01/14/2026,Ann,Payment Refund,Completed,USD,-10.00,0.29,-9.71,A2,-0.30
                """));
        assertEquals("0.41", change("""
                id,Type,Source,Amount,Fee,Net,Currency,Created (UTC),Description
                txn_1,charge,ch_1,10.00,0.59,9.41,usd,2026-01-13 09:00,Order
                txn_2,payout,po_1,-9.00,0.00,-9.00,usd,2026-01-14 09:00,Payout
                """));
        assertEquals("6.5", change("""
                TransferWise ID,Date,Amount,Currency,Description,Running Balance,Total fees
                CARD-2,14-01-2026,-3.50,EUR,Bread,6.50,0.10
                TRANSFER-1,13-01-2026,10.00,EUR,Top up,10.00,0.00
                """));
    }

    @Test
    void aRowThatDisagreesWithItsNetAmountIsRefused() throws IOException {
        for (String net :
                List.of("Net", "Net Amount", "Nettobetrag", "Montant net", "Net Total", "payoutNet", "Total (net)")) {
            String file = "Date,Amount (EUR),Charge," + net + "\n2026-03-02,-5,0,-5\n2026-03-14,100,3,97.00\n";
            refused(file, "net amount 97.00");
            refused(file.replace("97.00", "97/00"), "is no amount");
            assertEquals("92", change(file, "--column=fee=Charge"));
            assertEquals("95", change(file, "--column=net="));
            for (String wrong : List.of("--charged-fee=negative", "--charged-fee=included")) {
                assertThrows(UnclearFileException.class, () -> change(file, "--column=fee=Charge", wrong));
            }
        }
    }

    @Test
    void aRunningBalanceUnderALongerNameIsChecked() throws IOException {
        String file = "Date,Amount (EUR),Account Balance\n2026-03-01,-5,95\n2026-03-02,-5,90\n2026-03-14,100,187\n";
        refused(file, "balance 187 does not follow");
        assertEquals("90", change(file, "--column=balance="));
        assertEquals("90", change(file.replace("187", "190")));
    }

    @Test
    void aColumnThatOnlySoundsLikeAProofIsNotRead() throws IOException {
        assertEquals("95", change("""
                Date,Amount (EUR),Net Worth,Net Terms,Opening Balance
                2026-03-02,-5,9000,2/10 n/30,70
                2026-03-14,100,9500,2/10 n/30,70
                """));
    }

    @Test
    void runningBalancesCanProveThatANetAmountOnlyLacksTheTax() throws IOException {
        String first = "Date,Amount (EUR),VAT,Net,Balance\n2026-03-02,-12,2,-10,88\n";
        assertEquals("12", change(first + "2026-03-14,24,4,20,112"));
        refused(first + "2026-03-14,24,4,20,108", "--column fee=NAME");
        refused(first + "2026-03-14,24,0,24,112", "net amount -10");
    }

    @Test
    void aNetAmountWithoutASignHasTheSideOfItsRow() throws IOException {
        assertEquals("1", change("date,amount,dc,fee,net\n2026-01-02,€5,C,1,4\n2026-01-03,€2,D,1,3"));
    }

    @Test
    void aQuotedFooterMayHaveManyLines() throws IOException {
        assertEquals("-2", change("date,amount,note\n2026-01-03,-€2\n,,\"" + "Notice\n".repeat(30) + "\"\n"));
    }

    @Test
    void aColumnMayNameTheSide() throws IOException {
        assertEquals("3", change("date,amount,dc\n2026-01-02,€5,C\n2026-01-03,€2,D"));
        assertEquals("-2", change("date,amount,type\n2026-01-02,€2,Debit"));
    }

    @Test
    void positiveSpendingIsRefusedUntilAnOptionDecides() throws IOException {
        String card = "date,amount,type\n2026-01-02,€5,Purchase";

        refused(card, "--flip");
        assertEquals("-5", change(card, "--flip"));
    }

    @Test
    void aRunningBalanceFindsAMissingRow() throws IOException {
        String file = "date,amount,balance\n2026-01-02,€5,€105\n2026-01-03,€-2,€103\n";

        assertEquals("3", change(file));
        refused(file + "2026-01-04,€-2,€99", "missing or misread");
    }

    @Test
    void anUnknownStatusIsRefusedUntilAnOptionDecides() throws IOException {
        String file = "date,amount,status\n2026-01-02,€5,Completed\n2026-01-03,€-2,Held";

        refused(file, "--skip");
        assertEquals("5", change(file, "--skip", "held"));
    }

    @Test
    void aStatusInAnotherColumnIsHeededOrRefused() throws IOException {
        String rows = "\n2026-01-02,€5,Posted\n2026-01-03,€-2,Declined";

        assertEquals("5", change("date,amount,Transaction status" + rows));
        assertEquals("5", change("date,amount,Info" + rows));
        refused("date,amount,Outcome" + rows, "--column status=3");
        assertEquals("5", change("date,amount,Outcome" + rows, "--column=status=3"));
        assertEquals("3", change("date,amount,Outcome" + rows, "--column=status="));
    }

    @Test
    void aClosingBalanceIsNoIncomeHoweverItIsWorded() throws IOException {
        String file = "date,description,amount\n2026-01-01,Balance brought forward,€50\n"
                + "2026-01-03,Tea,€-3\n2026-01-31,%s,€47";

        assertEquals("-3", change(file.formatted("Balance as of 31 Jan")));
        assertEquals("-3", change(file.formatted("Balance at January 31st 2026")));
        refused(file.formatted("Your new balance"), "closing balance");
        assertEquals("44", change(file.formatted("Salary")));
    }

    @Test
    void columnsCanBeNamedByNumber() throws IOException {
        assertEquals("-2", change("2026-01-02,x,€-2", "--column=date=1", "--column=amount=3"));
    }

    @Test
    void amountsWithoutAnySignNeedBalancesOrAnOption() throws IOException {
        String file = "date,payee,amount\n2026-03-14,Fuel,€40\n2026-03-15,Books,€20\n";

        refused(file, "--no-flip");
        refused(file.replace("payee", "Card used") + "2026-03-16,Thanks,€-5", "--flip");
        assertEquals("-60", change(file, "--flip"));
        assertEquals("60", change(file, "--no-flip"));
        assertEquals("60", change("date,amount,balance\n2026-03-14,€40,41\n2026-03-15,€20,61"));
    }

    @Test
    void aTypeThatAgreesWithItsSignProvesTheOthers() throws IOException {
        String file = "date,merchant,type,amount\n2026-03-14,A,%s,€40\n2026-03-15,B,,€20\n2026-03-16,C,%s,€-5";

        assertEquals("55", change(file.formatted("Deposit", "")));
        assertEquals("55", change(file.formatted("", "Purchase")));
        assertEquals("5", change("date,merchant,amount\n2026-03-14,A,€5 CR"));
        assertEquals("5", change("date,amount,Balance impact\n2026-03-14,€5,Credit"));
        refused(file.formatted("", "Payment"), "--flip");
        refused(file.formatted("Purchase", "Purchase"), "--flip");
        refused(file.formatted("Deposit", "Fee").replace("€-", "€"), "--flip");
    }

    @Test
    void anyTwoBalancesProveTheSigns() throws IOException {
        assertEquals("60", change("date,merchant,amount,balance\n2026-03-14,A,€40,41\n2026-03-15,B,€20,61"));
        assertEquals("5", change("date,memo,amount,balance\n2026-03-01,Opening balance,,10\n2026-03-14,A,€5,15"));
        assertEquals("5", change("date,memo,amount\n2026-03-01,Balance,€10\n2026-03-14,A,€5\n2026-03-31,Balance,€15"));
        refused("date,memo,amount,balance\n2026-03-01,Opening balance,,10\n2026-03-14,A,€5,5", "--flip");
    }

    @Test
    void aPaymentThatReadsLikeABalanceIsNeverDropped() throws IOException {
        String file = """
                date,memo,amount
                2026-03-02,Deposit,€200
                2026-03-16,Final balance,€200
                2026-03-20,Boards,€-50
                """;

        refused(file, "--book \"Final balance\"");
        refused(file + "2026-03-16,Balance 1042,€200", "line 3");
        assertEquals("350", change(file, "--book=final balance"));
        assertEquals("150", change(file, "--skip=final balance"));
        assertEquals("5", change("date,memo,amount,balance\n2026-03-02,A,€2,12\n2026-03-03,Final balance,€3,15"));
    }

    @Test
    void aBalanceThatTheSumsConfirmIsSkipped() throws IOException {
        assertEquals("2", change("date,memo,amount\n2026-01-02,A,€9\n2026-01-03,B,€-7\n2026-01-31,Balance,€2"));
        assertEquals(
                "-3",
                change("date,memo,debit,credit\n2026-01-31,Closing balance,€1,\n2026-01-03,Tea,€3,\n"
                        + "2026-01-01,Opening balance,,€2"));
    }

    @Test
    void aLastRowWithoutThePayeeOfAllOthersClosesTheTable() throws IOException {
        String file = "date,payee,memo,amount\n2026-01-02,Inn,Tea,€-3\n2026-01-31,%s,Closing balance,€90";

        assertEquals("-3", change(file.formatted("")));
        refused(file.formatted("Mill Ltd"), "--skip");
    }

    @Test
    void oneOfSeveralAccountsCanBeChosen() throws IOException {
        String file =
                MT940 + MT940.replace("202051", "7").replace("D3,50", "D4,50").replace("EUR7,50", "EUR6,50");

        refused(file, "[12030000/202051, 12030000/7]; choose one with --statement");
        assertEquals("-3.5", change(file, "--statement=12030000/7"));
    }

    @Test
    void aPendingEntryOfCamtIsNamed() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), CAMT);

        assertEquals(
                List.of("entry 2 is not booked: its status is \"PDNG\""),
                BookFile.read(file, new BankOptions(), false).orElseThrow().skipped());
    }

    @Test
    void aCurrencyThatTheHeadingOrAnotherAmountContradictsNeedsAnOption() throws IOException {
        String card = """
                Date,Original Amount,Currency,Amount (EUR)
                2026-11-02,-20,EUR,-20
                2026-11-13,-110,USD,-100
                """;
        String bare = card.replace(" (EUR)", "");

        refused(card, "line 3: USD contradicts the heading, which has EUR");
        refused(bare, "line 3: USD may be the currency of \"Original Amount\"");
        refused(bare.replace("Original Amount", "Amount Currency"), "--column currency=3");
        assertEquals("-120", change(card, "--column=currency="));
        assertEquals("-120", change(bare, "--column=currency=3"));
    }

    @Test
    void aCurrencyThatNothingContradictsIsRead() throws IOException {
        assertEquals("-5", change("Date,Currency,Amount ($)\n2026-11-02,CAD,-5\n"));
        assertEquals("-5", change("Date,Currency,Amount (net)\n2026-11-02,CAD,-5\n"));
        assertEquals("-5", change("Date,Amount,Currency,Tax Amount\n2026-11-02,-5,EUR,1\n"));
        assertEquals("-5", change("Date,Amount,Currency,FX amount,FX currency\n2026-11-02,-5,EUR,-6,USD\n"));
    }

    @Test
    void feesThatNothingProvesNeedAnOption() throws IOException {
        String file = "Date,Amount (EUR),Fees\n2026-11-02,100.00,3.00\n2026-11-03,-10.00,0.00\n";

        refused(file, "line 2: the column \"Fees\" may have a fee; use --column fee=3");
        refused(file.replace("Fees", "Processing Fee"), "--column fee=3");
        assertEquals("87", change(file, "--column=fee=Fees"));
        assertEquals("90", change(file, "--column=fee="));
        assertEquals("90", change(file.replace("3.00", "0.00")));
    }

    private void refused(String text, String cure) {
        String message =
                assertThrows(UnclearFileException.class, () -> change(text)).getMessage();
        assertTrue(message.contains(cure), message);
    }

    /** The file is written in Windows-1252, as many banks do. */
    private String change(String text, String... arguments) throws IOException {
        BankOptions options = new BankOptions();
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(arguments);
        Path file = Files.writeString(directory.resolve("file"), text, Charset.forName("windows-1252"));
        BigDecimal sum = BigDecimal.ZERO;
        for (ImportedTransfer one :
                BookFile.read(file, options, false).orElseThrow().transfers()) {
            sum = one.to().equals(options.account) ? sum.add(one.amount()) : sum;
            sum = one.from().equals(options.account) ? sum.subtract(one.amount()) : sum;
        }
        return sum.stripTrailingZeros().toPlainString();
    }
}
