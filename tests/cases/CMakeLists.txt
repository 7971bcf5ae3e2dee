brokerscope_test(FOLDER cases LINKS core_codec core_value core_text)
