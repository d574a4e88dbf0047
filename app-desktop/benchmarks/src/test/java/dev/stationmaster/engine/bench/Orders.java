package dev.stationmaster.engine.bench;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.StringJoiner;

/// An order of 1 KB with 55 values, and a schema that says something of each of them.
final class Orders {
    static final String JSON_SCHEMA = """
            {"type": "object", "required": ["id", "placed", "status", "customer", "lines"],
             "additionalProperties": false,
             "properties": {
               "id": {"type": "integer", "minimum": 1},
               "placed": {"type": "string", "format": "date-time"},
               "status": {"enum": ["open", "paid", "sent"]},
               "customer": {"type": "object", "required": ["name"], "properties": {
                 "name": {"type": "string", "minLength": 1},
                 "city": {"type": "string"},
                 "country": {"type": "string", "pattern": "^[A-Z]{2}$"}}},
               "lines": {"type": "array", "minItems": 1, "items": {"$ref": "#/$defs/line"}},
               "note": {"type": "string", "maxLength": 2000}},
             "$defs": {"line": {"type": "object", "required": ["sku", "count", "price"], "properties": {
               "sku": {"type": "string", "maxLength": 20},
               "title": {"type": "string"},
               "count": {"type": "integer", "minimum": 1},
               "price": {"type": "number", "minimum": 0}}}}}
            """;

    static final String PROTOBUF_SCHEMA = """
            syntax = "proto3";
            message Order {
              int64 id = 1; string placed = 2; string status = 3; Customer customer = 4;
              repeated Line lines = 5; string note = 6;
            }
            message Customer { string name = 1; string city = 2; string country = 3; }
            message Line { string sku = 1; string title = 2; int32 count = 3; double price = 4; }
            """;

    private static final int BYTES = 1024;
    private static final int LINES = 12;

    private interface Fields {
        void write(CodedOutputStream out) throws IOException;
    }

    private Orders() {}

    static byte[] json() {
        StringJoiner lines = new StringJoiner(",");
        for (int line = 1; line <= LINES; line++) {
            lines.add("{'sku':'TK-" + (200 + line) + "','title':'Signal lamp, red','count':" + line + ",'price':19.5}");
        }
        String head = "{'id':4711,'placed':'2026-01-02T03:04:05Z','status':'paid',"
                + "'customer':{'name':'Ada Lovelace','city':'London','country':'GB'},'lines':[" + lines + "],'note':'";
        return RawClient.ascii((head + "n".repeat(BYTES - head.length() - 2) + "'}").replace('\'', '"'));
    }

    static byte[] protobuf() throws IOException {
        return message(order -> {
            order.writeInt64(1, 4711);
            order.writeString(2, "2026-01-02T03:04:05Z");
            order.writeString(3, "paid");
            order.writeByteArray(4, message(customer -> {
                customer.writeString(1, "Ada Lovelace");
                customer.writeString(2, "London");
                customer.writeString(3, "GB");
            }));
            for (int line = 1; line <= LINES; line++) {
                order.writeByteArray(5, line(line));
            }
            order.writeString(6, "n".repeat(BYTES - order.getTotalBytesWritten() - 3));
        });
    }

    private static byte[] line(int number) throws IOException {
        return message(line -> {
            line.writeString(1, "TK-" + (200 + number));
            line.writeString(2, "Signal lamp, red");
            line.writeInt32(3, number);
            line.writeDouble(4, 19.5);
        });
    }

    private static byte[] message(Fields fields) throws IOException {
        byte[] bytes = new byte[BYTES];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        fields.write(out);
        return Arrays.copyOf(bytes, out.getTotalBytesWritten());
    }
}
