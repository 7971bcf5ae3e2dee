brokerscope_library(FOLDER core/findings LINKS core_lag PRIVATE_LINKS core_identify nlohmann_json::nlohmann_json)
