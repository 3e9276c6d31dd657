package io.windlass.metrics.promql.syntax;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryFormatTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    SUM(rate(a[90s]))BY(x,y) | sum by (x, y) (rate(a[1m30s]))
                    a{z='1',b=~`\\d`} | a{b=~"\\\\d",z="1"}
                    ((a/b))*1e2 # why | ((a / b)) * 100
                    a>bool on(x)group_left b | a > bool on (x) group_left () b
                    (-a offset -60 @ 5)[1h:] | (-a @ 5.000 offset -1m)[1h:]
                    topk without()(3,a) | topk without () (3, a)
                    {"a.b","c.d"!="e"} | {"c.d"!="e",__name__="a.b"}
                    a[2*(90s+STEP())] | a[2 * (1m30s + step())]
                    a offset-min_of(1,2) | a offset -min_of(1, 2)
                    a</1+2 | a </ 1 + 2
                    a-120m<inf | a - 2h < Inf
                    """)
    void aShortQueryTakesOneLine(String query, String formatted) {
        assertEquals(formatted, QueryFormat.of(query));
        assertEquals(formatted, QueryFormat.of(formatted));
    }

    @Test
    void aLongQueryIsSplitFromTheOutside() {
        String name = "a".repeat(50);
        assertEquals("""
                  topk by (x) (
                    3,
                    (
                        rate(N[5m])
                      +
                        N
                    )
                  )
                >
                  1\
                """.replace("N", name), QueryFormat.of("topk(3,(rate(N[5m])+N))by(x)>1".replace("N", name)));
    }
}
