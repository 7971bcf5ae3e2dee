find_package(OpenSSL 3 REQUIRED)
brokerscope_library(FOLDER core/security LINKS core_base PRIVATE_LINKS OpenSSL::SSL OpenSSL::Crypto nlohmann_json::nlohmann_json)
