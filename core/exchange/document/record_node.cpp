#include "core/exchange/document/record_node.h"

namespace brokerscope {

RecordView recordViewOf(const NodeRef& record) {
    const auto contentOf = [&record](std::string_view name) {
        const auto field = record.findField(name);
        const bool isMissing = !field || field->isUnread();
        return isMissing || field->isNull() ? NullableBytes{{}, true, isMissing}
                                            : NullableBytes{field->content(), false};
    };
    RecordView view;
    view.key = contentOf("key");
    view.value = contentOf("value");
    if (const auto headers = record.findField("headers"); headers && !headers->isUnread()) {
        view.headersCount = static_cast<std::int32_t>(headers->childCount());
        view.headers = headers->content();
    }
    return view;
}

}  // namespace brokerscope
