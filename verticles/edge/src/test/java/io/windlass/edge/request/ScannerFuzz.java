package io.windlass.edge.request;

import com.code_intelligence.jazzer.junit.FuzzTest;

/** What the scanner takes, Jackson reads alike; guided by coverage with {@code --long}. */
class ScannerFuzz {

    @FuzzTest(maxDuration = "60s")
    void aScannedObjectIsThatOfTheParser(byte[] bytes) {
        ScannerTest.compare(bytes);
    }
}
