package io.windlass.server.imports.places;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.server.cli.VerbRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dry runs, which need no node. */
class BusinessImportTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"id", "timezone", "address", "hours", "phone", "url", "type", "email", "metadata"})
    void noOptionalValueCostsABusiness(String column) throws IOException {
        VerbRun run =
                dryRun("name,lat,lon," + column + "\na,1,2," + "x".repeat(600)).done();

        has(run.output(), "{'name':'a','latitude':1,'longitude':2}");
        has(run.errors(), "invalid values that were left out");
    }

    @Test
    void everyColumnIsKeptOrNamed() throws IOException {
        VerbRun run = dryRun("""
    name,lat,lon,Timezone,addr:street_address,Floor,hours
    a,1,2,GMT+1:00 Europe/Vienna,Lane 4,3,"%s",extra
    """.formatted("Mo 9-17\n".repeat(7))).done();

        has(run.output(), "'address':'Lane 4'");
        has(run.output(), "'time_zone':'Europe/Vienna'");
        has(run.errors(), "--map): Floor (1), column 8 (1)");
        has(
                dryRun("{\"name\":\"a\",\"lat\":1,\"lon\":2,\"address\":{\"road\":\"b\"}}")
                        .errors(),
                "address.road (1)");
    }

    @Test
    void aBusinessKeepsTheIdThatItGotBeforeItsStreetWasRead() throws IOException {
        Id128 hash = Hashes.sha256Of128("a|10000000|20000000|Town".getBytes(StandardCharsets.UTF_8));

        String shown = dryRun("name,name,lat,lon,address1,city\nchain,a,1,2,Lane 4,Town")
                .done()
                .output();

        has(shown, "'business_id':'" + new UUID(hash.high(), hash.low()));
        has(shown, "'address':'Lane 4, Town'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "39.8,-89.6,,12,Main St,,Springfield,IL,62701, | 12 Main St, Springfield, IL 62701",
                "41.2,-96,5 Omaha St NE,,,,Omaha,NE,68102, | 5 Omaha St NE, Omaha, NE 68102",
                "41.2,-96,\"5 Elm St, Omaha, NE 68102\",,,,Omaha,Nebraska,68102, | 5 Elm St, Omaha, NE 68102",
                "41.2,-96,\"5 Elm St, Omaha\",,,,Omaha,NE,68102, | 5 Elm St, Omaha, NE 68102",
                "0,0,,,,5 Elm St,Omaha,NE,68102,USA | 5 Elm St, Omaha, NE 68102",
                "0,0,,10,High St,,London,,N1 1AA,United Kingdom | 10 High St, London N1 1AA",
                "-33.9,151.1,,1,King St,,Sydney,NSW,2000, | 1 King St, Sydney NSW 2000",
                "48.9,2.3,,8,Rue Cler,,Paris,,75007, | 8 Rue Cler, 75007 Paris",
                "48.1,11.6,,4,Tal,,München,Bayern,80331, | Tal 4, 80331 München",
                "-23.5,-46.6,,9,Rua Augusta,,São Paulo,SP,01305-000, | Rua Augusta, 9, São Paulo, SP, 01305-000",
                "35.7,139.7,,1-2,銀座,,中央区,東京都,104-0061, | 104-0061 東京都 中央区 銀座 1-2",
                "35.7,139.7,,1-2,Ginza,,Chuo,Tokyo,104-0061, | 1-2 Ginza, Chuo, Tokyo 104-0061"
            })
    void anAddressHasTheOrderOfItsCountry(String row, String address) throws IOException {
        VerbRun run = dryRun("name,lat,lon,address,housenumber,street,address1,city,state,zip,country\na," + row);

        has(run.done().output(), "'address':'" + address + "'");
    }

    @Test
    void aBusinessKeepsTheIdThatAReleaseDerivedFromAnotherOrder() throws IOException {
        Id128 hash =
                Hashes.sha256Of128("a|410000000|-960000000|Elm St 5, 68102 Omaha".getBytes(StandardCharsets.UTF_8));

        VerbRun run = dryRun("name,lat,lon,housenumber,street,city,state,zip\na,41,-96,5,Elm St,Omaha,NE,68102");

        has(run.done().output(), "'business_id':'" + new UUID(hash.high(), hash.low()));
    }

    @Test
    void businessesAtZeroZeroAreTakenWithAWarning() throws IOException {
        VerbRun run =
                dryRun("name,lat,lon\na,0,0\nGreenwich,51.5,0\nc,0.000,-0.0").done();

        has(run.output(), "3 businesses would be taken");
        has(run.errors(), "line 4: the coordinates are 0,0");
        has(run.errors(), "warning: 2 businesses are at 0,0");
    }

    @Test
    void hoursThatAreNotUnderstoodAreCounted() throws IOException {
        VerbRun run = dryRun("name,lat,lon,hours\na,1,1,24/7\nb,1,2,ask at the door\nc,1,3,")
                .done();

        has(run.errors(), "warning: 1 businesses have opening hours that are not understood");
    }

    @Test
    void aMapOverridesTheUsualNames() throws IOException {
        String table = "id,Firma,x,y,WLAN\n7,a,1,2,ja";
        VerbRun run = dryRun(
                table,
                "--map=name=Firma",
                "--map=latitude=x",
                "--map=longitude=y",
                "--map=business_id=",
                "--map=metadata.wifi=WLAN");

        has(run.done().output(), "{'name':'a','latitude':1,'longitude':2,'metadata':{'wifi':'ja'}}");
        dryRun(table).refused(1, "--map name=COLUMN");
        dryRun(table, "--map=nmae=Firma").refused(1, "no field nmae");
        dryRun(table, "--map=name=Firma", "--map=phone=Fon").refused(1, "does not have: Fon");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name;lat;lon\na;1;2\nb, c;148;2",
                "[{\"name\":\"a\",\"lat\":1,\"lon\":2},{\"name\":\"b, c\",\"lat\":148,\"lon\":2}]"
            })
    void correctedRejectsCanBeImported(String text) throws IOException {
        Path rejects = directory.resolve("rejects");
        dryRun(text, "--rejects=" + rejects).refused(1, "refused a part");
        String written = Files.readString(rejects);

        has(written, "latitude must be");
        has(dryRun(written.replace("148", "48")).done().output(), "{'name':'b, c','latitude':48,'longitude':2}\n1 ");
        dryRun(text, "--rejects=" + directory.resolve("shops")).refused(1, "would overwrite");
    }

    private VerbRun dryRun(String text, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("shops"), text);
        return VerbRun.of(Stream.concat(Stream.of("import", "--dry-run", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private static void has(String text, String part) {
        assertTrue(text.contains(part.replace('\'', '"')), text);
    }
}
