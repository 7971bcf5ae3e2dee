brokerscope_library(FOLDER core/log_text LINKS core_base PRIVATE_LINKS core_security nlohmann_json::nlohmann_json)
