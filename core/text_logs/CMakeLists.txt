brokerscope_library(FOLDER core/text_logs LINKS core_groups PRIVATE_LINKS core_text)
