package io.windlass.server.imports;

import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Reads a bank statement of ISO 20022: camt.053, and the like camt.052 and camt.054. All their
 * versions agree in the few elements that are read here.
 */
final class CamtFile {
    private static final Set<String> STATEMENTS = Set.of("Stmt", "Rpt", "Ntfctn");

    private CamtFile() {}

    static boolean isOne(String beginning) {
        return beginning.contains("BkToCstmr");
    }

    static Book read(Path file, BankOptions options) throws IOException {
        BankStatements statements = new BankStatements("camt", options);
        long count = 0;
        for (Element message : children(parse(file))) {
            for (Element statement : children(message)) {
                if (STATEMENTS.contains(statement.getLocalName())) {
                    List<BankEntry> entries = new ArrayList<>();
                    for (Element entry : children(statement, "Ntry")) {
                        count++;
                        if (text(entry, "Sts").equals("BOOK")) {
                            entries.add(entry(entry, count));
                        } else {
                            statements.skip(
                                    "entry " + count + " is not booked: its status is \"" + text(entry, "Sts") + "\"");
                        }
                    }
                    statements.add(
                            text(statement, "Acct", "Id"),
                            balance(statement, Set.of("OPBD", "PRCD")),
                            entries,
                            balance(statement, Set.of("CLBD")));
                }
            }
        }
        return statements.book();
    }

    /** A document type is refused, so that a file cannot make the parser read other files. */
    private static Element parse(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(bytes).getDocumentElement();
        } catch (SAXException | ParserConfigurationException e) {
            throw new UnclearFileException("the XML cannot be read: " + e.getMessage());
        }
    }

    private static BankEntry entry(Element entry, long number) throws UnclearFileException {
        BigDecimal amount = amount(entry);
        String date = text(entry, "BookgDt").isEmpty() ? text(entry, "ValDt") : text(entry, "BookgDt");
        String role = amount.signum() < 0 ? "Cdtr" : "Dbtr";
        List<Element> details = all(entry, "NtryDtls", "TxDtls");
        String party = details.size() != 1
                ? ""
                : text(details.get(0), "RltdPties", role, "Nm") + text(details.get(0), "RltdPties", role, "Pty", "Nm");
        String purpose = details.size() == 1 ? text(details.get(0), "RmtInf", "Ustrd") : "";
        return new BankEntry(
                number,
                DateOrder.YMD.read(number, date.replaceFirst("(?<=^.{10}).*", "")),
                text(entry, "AcctSvcrRef"),
                text(entry, "AcctSvcrRef"),
                purpose.isEmpty() ? text(entry, "AddtlNtryInf") : purpose,
                party,
                amount,
                all(entry, "Amt").get(0).getAttribute("Ccy"));
    }

    /** The indicator of a reversal already names the side that it is booked to. */
    private static BigDecimal amount(Element of) throws UnclearFileException {
        String side = text(of, "CdtDbtInd");
        if (!side.equals("DBIT") && !side.equals("CRDT")) {
            throw new UnclearFileException("CdtDbtInd is \"" + side + "\", neither DBIT nor CRDT");
        }
        BigDecimal amount = BankStatements.amount(text(of, "Amt"));
        return side.equals("DBIT") ? amount.negate() : amount;
    }

    private static Optional<BigDecimal> balance(Element statement, Set<String> codes) throws UnclearFileException {
        for (Element balance : children(statement, "Bal")) {
            if (codes.contains(text(balance, "Tp", "CdOrPrtry", "Cd"))) {
                return Optional.of(amount(balance));
            }
        }
        return Optional.empty();
    }

    private static String text(Element from, String... path) {
        return all(from, path).stream().map(one -> one.getTextContent().strip()).collect(Collectors.joining(" "));
    }

    private static List<Element> all(Element from, String... path) {
        List<Element> found = List.of(from);
        for (String name : path) {
            found = found.stream().flatMap(one -> children(one, name).stream()).toList();
        }
        return found;
    }

    private static List<Element> children(Element parent, String name) {
        return children(parent).stream()
                .filter(child -> child.getLocalName().equals(name))
                .toList();
    }

    private static List<Element> children(Element parent) {
        List<Element> all = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element element) {
                all.add(element);
            }
        }
        return all;
    }
}
