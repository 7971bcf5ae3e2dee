#include "core/capture/log_lines/log_secrets.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(LogSecrets, MasksCredentialsAndKeepsTheRest) {
    for (const auto& [text, masked] :
         {std::pair{R"(required username="ada" password="a b\"c";)", R"(required username="ada" password="***";)"},
          {R"({"log":"password=\"a b\" next"})", R"({"log":"password=\"***\" next"})"},
          {R"({'sasl.password': 'a b', "clientSecret":"c"})", R"({'sasl.password': '***', "clientSecret":"***"})"},
          {R"({"token":"","password":"c"})", R"({"token":"","password":"***"})"},
          {R"(required user_admin="abc"; KAFKA_SASL_PASS=abc)", R"(required user_admin="***"; KAFKA_SASL_PASS=***)"},
          {R"(password\u003d\"abc\" \u0027secret\u0027: \u0027abc\u0027)", R"(password=\"***\" 'secret': '***')"},
          {"AccountKey=abc sig=abc https://h/?sv=1&sig=abc", "AccountKey=*** sig=*** https://h/?sv=1&sig=***"},
          {"basic.auth.user.info = ada:abc", "basic.auth.user.info = ***"},
          {"https://ada:a@c@registry:8081/ids", "https://ada:***@registry:8081/ids"},
          {"Authorization: Basic YWJj and eyJhbGc.e30.c2ln", "Authorization: Basic *** and ***"},
          {"Data(authBytes=[0, 97, 98])", "Data(authBytes=[***])"},
          {"(name='ssl.key.password', configOperation=0, value='abc')",
           "(name='ssl.key.password', configOperation=0, value='***')"},
          {"ssl://kafka:9093/1: Invalid username or password", "ssl://kafka:9093/1: Invalid username or password"}}) {
        EXPECT_EQ(maskedCredentials(text), masked);
    }
}

}  // namespace
}  // namespace brokerscope
