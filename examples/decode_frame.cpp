// Decodes a request frame and prints the offset, bytes and value of each field.
#include "core/base/hex.h"
#include "core/codec/decoder.h"
#include "core/text/annotation.h"

#include <iostream>

using namespace brokerscope;

int main(int argc, char** argv) {
    if (argc != 2) {
        std::cerr << "Usage: decode_frame HEX\n";
        return 2;
    }
    const Result<ByteBuffer> bytes = fromHex(argv[1]);
    if (!bytes) {
        std::cerr << bytes.error().text() << '\n';
        return 2;
    }

    const auto tree = decodeRequestFrame(SchemaRegistry::embedded(), std::make_shared<const ByteBuffer>(*bytes));
    annotate(NodeRef::root(tree), [&bytes](const Annotation& field) {
        std::cout << field.offset << '\t' << toHex(ByteView(*bytes).subspan(field.offset, field.size)) << '\t'
                  << field.path << '\t' << annotationPartName(field.part) << ' ' << field.valueJson() << '\n';
    });

    // A malformed frame still has a tree, as far as it could be read.
    for (const NodeDiagnostic& problem : tree->diagnostics) {
        std::cerr << problem.diagnostic.text() << '\n';
    }
    return tree->hasErrors() ? 1 : 0;
}
