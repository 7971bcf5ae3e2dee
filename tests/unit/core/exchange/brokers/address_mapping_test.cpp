#include "core/exchange/brokers/address_mapping.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(AddressMapping, TheMostSpecificOneApplies) {
    AddressMappings mappings;
    EXPECT_EQ(mappedAddress(mappings, {"a", 1}), (Endpoint{"a", 1}));
    for (const char* text :
         {"*:*=any:*", "*:9093=*:19093", "*.svc:*=pods:1", "a.svc:*=[::1]:*", "a.svc:9092=exact:2"}) {
        const auto mapping = parseAddressMapping("--resolve", text).value();
        EXPECT_EQ(addressMappingText(mapping.first, mapping.second), text);
        mappings.insert(mapping);
    }
    for (const auto& [from, to] : {std::pair{"x:7", "any:7"},
                                   {"x:9093", "x:19093"},
                                   {"b.svc:9093", "pods:1"},
                                   {"svc:7", "any:7"},
                                   {"a.svc:9093", "[::1]:9093"},
                                   {"a.svc:9092", "exact:2"}}) {
        EXPECT_EQ(mappedAddress(mappings, *Endpoint::parse(from)).toString(), to);
    }
}

TEST(AddressMapping, AWildcardWithoutAMeaningIsRefused) {
    for (const char* text : {"", "*=a:1", "a:1=*", "a:9*=b:1", "*.*:1=b:1", "a:1=*.b:1", "a:0=b:1"}) {
        EXPECT_FALSE(parseAddressMapping("--resolve", text)) << text;
    }
}

}  // namespace
}  // namespace brokerscope
