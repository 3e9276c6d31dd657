package io.windlass.edge.request;

import com.code_intelligence.jazzer.junit.FuzzTest;

/** The scanner agrees with Jackson on every object that it takes; guided by coverage with {@code --long}. */
class ScannerFuzz {

    @FuzzTest(maxDuration = "60s")
    void aScannedObjectIsThatOfTheParser(byte[] bytes) {
        ScannerTest.compare(bytes);
    }
}
