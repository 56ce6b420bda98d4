//! Tests of what Moodle and Canvas make of a hand-in and of its path.

use super::*;

#[test]
fn the_participant_is_found_in_the_paths_of_moodle_and_canvas_and_in_no_others() {
    for (path, participant) in [
        (
            "a.zip/Ann Lee_4101_assignsubmission_file/hand-in-7_800_1.txt",
            Some("4101"),
        ),
        (
            "C:\\a\\Group 2-王_芳_17_assignsubmission_file_\\a.txt",
            Some("17"),
        ),
        (
            "Participant_88_assignsubmission_file_hand-in.txt",
            Some("88"),
        ),
        ("leeann_4101_880213_hand-in-Ann-1.txt", Some("4101")),
        (
            "a.zip/leeann_LATE_4101_880213_work.zip/hand-in.txt",
            Some("4101"),
        ),
        ("leeann_4101_text.html", Some("4101")),
        ("week_7/hand-in-S-2026-0042.txt", None),
        ("ann_2026_10_03_final.txt", None),
        ("cs_425_2026_hw1.zip/hand-in-Ann.txt", None),
        ("downloads/cs_425_101_hw1.zip/hand-in-Ann.txt", None),
        ("cs_425_101_hw1/hand-in-Ann.txt", None),
        ("cs_425_2026_ann.txt", None),
        ("hand-in-Ann_12_345_b.txt", None),
        ("cs_425_101_hw1.zip/lee_ann_4101_880213_a.txt", Some("4101")),
        (
            "a.zip/王芳_4101_880213_b.zip/cs_425_101_a.txt",
            Some("4101"),
        ),
        ("Group A_17_assignsubmission_file/a.txt", None),
        ("Team-3_17_assignsubmission_file_a.txt", None),
        ("第三组_17_assignsubmission_file/a.txt", None),
        ("Default group_assignsubmission_file/cs_425_101_a.txt", None),
        ("team_3_5104_880218_a.txt", None),
        ("team_3_5104_text.html", None),
        ("team_3_LATE_5104_880218_a.txt", Some("5104")),
        ("anon_x7kq2_880218_20260042_a.txt", None),
        ("LATE_anon_12345_880218_a.txt", None),
        ("anon_12345_text.html", None),
        ("LATE_880218_20260042_a.txt", None),
    ] {
        let number = uploader::Uploader::of(path).and_then(|uploader| uploader.number);
        assert_eq!(number, participant, "{path}");
    }
}

#[test]
fn a_number_that_may_be_a_groups_is_left_out_until_the_teacher_says_otherwise() {
    let file = perfect(&homework(), "Red Pandas").to_string();
    for (path, is_certain) in [
        ("Red Pandas_17_assignsubmission_file/a.txt", false),
        ("Ann Lee_17_assignsubmission_file_a.txt", false),
        ("Red Pandas-Ann Lee_17_assignsubmission_file_/a.txt", true),
        ("leeann_17_880213_a.txt", true),
    ] {
        let mut book = Gradebook::new(homework());
        book.add(path, Ok(file.as_bytes()));
        let row = &book.rows()[0];
        assert_eq!(row.participant(), is_certain.then_some("17"), "{path}");
        assert_eq!(row.may_be_from_group(), !is_certain, "{path}");
        assert_eq!(book.csv(Lang::En).contains(",17\r\n"), is_certain, "{path}");
        book.set_individual(true);
        assert_eq!(book.rows()[0].participant(), Some("17"), "{path}");
    }
}

#[test]
fn two_names_are_held_against_a_participant_only_if_that_is_one_student() {
    let homework = homework();
    let shared = "Several names share the number 17, which may be a group's";
    let renamed = "This participant also handed in under another name";
    for (start, participant, note) in [
        ("cs_425_2026_hw1.zip/", None, ""),
        ("Group A_17_assignsubmission_file/", None, ""),
        ("Red Pandas_17_assignsubmission_file/", None, shared),
        ("redpandas_17_880213_", None, shared),
        ("Ann Lee_17_assignsubmission_file/", Some("17"), renamed),
        ("leeann_17_880213_", Some("17"), renamed),
    ] {
        let mut book = Gradebook::new(homework.clone());
        book.set_individual(true);
        for name in ["Ann Lee", "Bo Chen"] {
            let file = perfect(&homework, name).to_string();
            book.add(&format!("{start}{name}.txt"), Ok(file.as_bytes()));
        }
        for row in book.rows() {
            assert_eq!(
                (row.participant(), &*row.note().en),
                (participant, note),
                "{start}"
            );
        }
    }
}

#[test]
fn a_hand_in_that_was_pasted_into_a_platform_is_read_from_its_html() {
    let hand_in = HandIn {
        actions: "a create /x \"<p>&lt;\"\n".to_owned(),
        ..perfect(&homework(), "张 José O'Neil")
    };
    let text = hand_in.to_string();
    let entities = [
        ("&", "&amp;"),
        ("<", "&lt;"),
        ("\"", "&quot;"),
        ("é", "&eacute;"),
        ("'", "&#39;"),
        ("张", "&#x5F20;"),
    ];
    let html = entities.iter().fold(text.clone(), |text, (sign, entity)| {
        text.replace(sign, entity)
    });
    for file in [
        format!("<p@mail> wrote:\n{text}"),
        format!(
            "<!DOCTYPE html><html><body>{}</body></html>",
            html.replace('\n', "<br />")
        ),
        format!(
            "<h1>Week 7</h1><p>{}</p>",
            html.replace('\n', "</p>\n<p dir=\"ltr\">")
        ),
        format!("<pre>\n{html}</pre>"),
        html.replace(' ', "<span>&nbsp;</span>")
            .replace('\n', "<BR>"),
    ] {
        assert!(HandIn::is_in(file.as_bytes()), "{file}");
        assert_eq!(
            HandIn::read(file.as_bytes()).as_ref(),
            Ok(&hand_in),
            "{file}"
        );
    }
}
