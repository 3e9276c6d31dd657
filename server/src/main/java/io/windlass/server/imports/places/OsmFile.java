package io.windlass.server.imports.places;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads the XML of OpenStreetMap. It has whole maps, so only elements with a {@link
 * BusinessField#TAG} count. Ways and relations follow their members, and stand at their middle.
 */
final class OsmFile {
    private static final Set<String> ELEMENTS = Set.of("node", "way", "relation");

    private final Map<String, JsonArray> places = new HashMap<>();
    private final BiConsumer<String, JsonObject> items;
    private String id = "";
    private JsonObject tags = new JsonObject();
    private JsonArray points = new JsonArray();

    private OsmFile(BiConsumer<String, JsonObject> items) {
        this.items = items;
    }

    static void read(Path path, BiConsumer<String, JsonObject> items) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        OsmFile file = new OsmFile(items);
        try (InputStream in = Files.newInputStream(path)) {
            XMLStreamReader xml = factory.createXMLStreamReader(in);
            while (xml.hasNext()) {
                xml.next();
                if (xml.isStartElement()) {
                    file.start(xml);
                } else if (xml.isEndElement() && ELEMENTS.contains(xml.getLocalName())) {
                    file.end();
                }
            }
        } catch (XMLStreamException | NumberFormatException e) {
            throw new UnclearFileException("the file is no XML of OpenStreetMap: " + e.getMessage());
        }
    }

    private void start(XMLStreamReader xml) {
        String name = xml.getLocalName();
        if (ELEMENTS.contains(name)) {
            id = name + "/" + attribute(xml, "id");
            tags = new JsonObject();
            points = new JsonArray();
        }
        if (name.equals("tag")) {
            tags.put(attribute(xml, "k"), attribute(xml, "v"));
        } else if (!attribute(xml, "lat").isEmpty()) {
            points.add(
                    JsonArray.of(Double.parseDouble(attribute(xml, "lon")), Double.parseDouble(attribute(xml, "lat"))));
        } else if (name.equals("nd") || name.equals("member")) {
            String type = name.equals("nd") ? "node" : attribute(xml, "type");
            Optional.ofNullable(places.get(type + "/" + attribute(xml, "ref"))).ifPresent(points::add);
        }
    }

    private void end() {
        JsonObject geometry = JsonObject.of("coordinates", points);
        Geometry.centre(geometry).ifPresent(place -> places.put(id, JsonArray.of(place[0], place[1])));
        if (BusinessField.TAG.names().stream().anyMatch(tags::containsKey)) {
            JsonObject feature = JsonObject.of("type", "Feature", "id", id, "geometry", geometry, "properties", tags);
            items.accept(id, feature);
        }
    }

    private static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }
}
