brokerscope_test(FOLDER unit/core/log_text LINKS core_log_text)
